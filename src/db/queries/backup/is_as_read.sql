-- Aborts the transaction if the backup state differs from the parameters, which the caller read earlier: a concurrent
-- backup, restore or move has then changed it. Any insert into `guards` fails.
--
-- The state consists of:
-- - `closed_by`: the backup that made the database refuse new mail.
-- - `loading`: the backup that is being restored.
-- - `restored`: the list `open_since_ids`, which src/api/backup/phase.rs explains.
-- - `moves`: the transfers of the data to another database.
INSERT INTO guards (broken)
SELECT 'backup'
FROM outbox_backup
WHERE id = 1
  AND (closed_by IS NOT :closed_by OR loading IS NOT :restoring_from OR restored <> :open_since_ids OR moves <> :moves)
