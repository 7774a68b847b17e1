-- Records how far a restore has read its file. No backup is taken meanwhile, so `reading` is free for that, and every
-- release empties it when it begins a restore. Without `read_at`, it is never taken for an abandoned backup.
UPDATE outbox_backup SET reading = :position, read_at = NULL WHERE id = 1
