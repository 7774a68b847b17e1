-- Aborts the transaction unless :backup is still the one being taken or, if :loads is true, being restored. Any insert
-- into `guards` fails.
INSERT INTO guards (broken)
SELECT 'backup'
WHERE (SELECT iif(:loads, loading, reading) FROM outbox_backup WHERE id = 1) IS NOT :backup
