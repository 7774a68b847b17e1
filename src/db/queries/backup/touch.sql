-- Records that the running backup is still being read, so that it is not ended as abandoned.
UPDATE outbox_backup SET read_at = :now WHERE id = 1
