-- Lists the triggers that a restore drops while it loads, because they would treat restored rows as new ones. The
-- temporary triggers of a backup and the Durable Object's own are left out.
SELECT name, sql
FROM sqlite_schema
WHERE type = 'trigger' AND tbl_name IN (SELECT value FROM json_each(:tables))
  AND name NOT GLOB 'outbox_backup_*' AND name NOT GLOB 'object_*'
ORDER BY rowid
