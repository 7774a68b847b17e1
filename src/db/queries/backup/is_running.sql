-- Aborts the transaction unless :backup is still the one being taken or, with :is_restore, being restored.
-- Any insert into `guards` fails.
INSERT INTO guards (broken)
SELECT 'backup'
WHERE (SELECT iif(:is_restore, loading, reading) FROM outbox_backup WHERE id = 1) IS NOT :backup
