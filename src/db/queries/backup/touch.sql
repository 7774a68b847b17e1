-- Records that the running backup is still being read, so that it is not ended as abandoned. Once a minute is enough.
UPDATE outbox_backup SET read_at = :now WHERE id = 1 AND read_at < :now - 60000
