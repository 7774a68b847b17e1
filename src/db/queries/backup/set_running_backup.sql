-- Records the id of the backup that is being taken. A NULL :backup ends it.
UPDATE outbox_backup SET reading = :backup, read_at = :now WHERE id = 1
