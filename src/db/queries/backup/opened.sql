-- Records that the database is open for mail: clears the state of any restore or move, and stores the list
-- :open_since_ids, which src/api/backup/phase.rs explains.
--
-- `loading` is the backup that was being restored, `closed_by` the one that made the database refuse mail, and `moves`
-- lists the transfers of its data to another database.
UPDATE outbox_backup
SET loading = NULL, closed_by = NULL, moves = '[]', restored = :open_since_ids,
  -- After a restore, this is its position.
  reading = iif(loading IS NULL, reading, NULL)
WHERE id = 1
