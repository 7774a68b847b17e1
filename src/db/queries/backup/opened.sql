-- Clears the restore and move state when the database opens for mail. :open_since_ids lists the backups that are
-- outdated from now on, so that restoring one of them again is not treated as lossless.
--
-- `loading` is the backup that was being restored, `closed_by` the one that made the database refuse mail, and `moves`
-- lists the transfers of its data to another database.
UPDATE outbox_backup
SET loading = NULL, closed_by = NULL, moves = '[]', restored = :open_since_ids
WHERE id = 1
