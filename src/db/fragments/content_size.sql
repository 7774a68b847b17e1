-- The full size of the letter `l` in bytes. A letter that the Durable Object has compressed begins with it.
iif(l.body GLOB '?"bytes":*', CAST(substr(l.body, 10, 10) AS INTEGER), length(CAST(l.body AS BLOB)))
