-- The rows that those changes are about. A row that no table has any more was deleted.
SELECT DISTINCT name, key FROM outbox_changes
WHERE seq > :after AND seq <= (SELECT read_until FROM outbox_backup WHERE id = 1)
