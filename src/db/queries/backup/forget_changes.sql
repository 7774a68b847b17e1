-- Forgets which rows have changed.
DELETE FROM outbox_changes
