-- Deletes the AUTOINCREMENT counters of these tables, so that a restore can insert the backup's.
DELETE FROM sqlite_sequence WHERE name IN (SELECT value FROM json_each(:tables))
