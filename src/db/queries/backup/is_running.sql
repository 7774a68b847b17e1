-- Guard: refuses a step unless its backup is the one that is being taken, or with :loads the one being restored.
INSERT INTO guards (broken)
SELECT 'backup' WHERE (SELECT iif(:loads, loading, reading) FROM outbox_backup WHERE id = 1) IS NOT :backup
