-- Records how far a restore has read its file. No backup is taken meanwhile, so `reading` is free for that, and the
-- beginning of a restore empties it. Without `read_at`, it is never taken for an abandoned backup.
UPDATE outbox_backup SET reading = :position, read_at = NULL WHERE id = 1
