-- The next erasures of a person's data, each with the hash of the address.
SELECT seq, subject, at FROM operator_log WHERE seq > :after AND action = 'person_forgotten'
ORDER BY seq LIMIT :rows_max
