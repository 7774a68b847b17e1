-- The triggers that would take restored rows for new ones: all on these tables but those of backups and of the object.
SELECT name, sql FROM sqlite_schema
WHERE type = 'trigger' AND tbl_name IN (SELECT value FROM json_each(:tables))
  AND name NOT GLOB 'outbox_backup_*' AND name NOT GLOB 'object_*'
ORDER BY rowid
