-- Expression: the uncompressed size in bytes of the mail content `l`. Content that the Durable Object has compressed is
-- a JSON object whose first member, "bytes", has that size, starting at character 10.
iif(l.body GLOB '?"bytes":*', CAST(substr(l.body, 10, 10) AS INTEGER), length(CAST(l.body AS BLOB)))
