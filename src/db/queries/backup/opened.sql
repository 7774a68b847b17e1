-- Clears the restore and move state when the database opens for mail. :restored lists the backups that are outdated
-- from now on, so that restoring one of them again is not treated as lossless.
UPDATE outbox_backup SET loading = NULL, closed_by = NULL, moves = '[]', restored = :restored WHERE id = 1
