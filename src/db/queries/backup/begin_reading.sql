-- Makes this backup the one that is being taken, or with NULL ends that.
UPDATE outbox_backup SET reading = :backup, read_at = :now WHERE id = 1
