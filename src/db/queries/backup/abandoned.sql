-- Returns the id of the running backup if its last read was at or before :read_until. Its command has probably crashed,
-- so the caller ends the backup.
SELECT reading
FROM outbox_backup
WHERE id = 1 AND reading IS NOT NULL AND read_at <= :read_until
