-- Returns the table and key of each row in the next batch of changes made during a backup. The command deletes these
-- rows from its copy, and inserts the current version of those that still exist.
--
-- The batch runs from the cursor :after to `read_until`, which next_changes.sql has just set.
SELECT DISTINCT name, key
FROM outbox_changes
WHERE seq > :after AND seq <= (SELECT read_until FROM outbox_backup WHERE id = 1)
