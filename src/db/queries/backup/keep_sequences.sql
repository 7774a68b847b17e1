-- Keeps the backup's last numbers. They can be higher than those of its rows, and none may be given out again.
INSERT INTO sqlite_sequence (name, seq)
SELECT key, value FROM json_each(:sequences) WHERE key IN (SELECT value FROM json_each(:tables))
