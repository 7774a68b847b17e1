-- Restores the backup's AUTOINCREMENT counters. They can be higher than any remaining row's id, and ids must not be
-- reused.
INSERT INTO sqlite_sequence (name, seq)
SELECT key, value
FROM json_each(:sequences)
WHERE key IN (SELECT value FROM json_each(:tables))
