-- Forgets the last numbers that these tables have given out.
DELETE FROM sqlite_sequence WHERE name IN (SELECT value FROM json_each(:tables))
