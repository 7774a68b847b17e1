-- Notes that the backup is still being read.
UPDATE outbox_backup SET read_at = :now WHERE id = 1
