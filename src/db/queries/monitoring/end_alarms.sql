-- Deletes the alarms whose condition has ended. raise_alarms.sql has just set `seen_at` to :now on all others.
DELETE FROM alarms
WHERE seen_at < :now
-- Every alarm is reported as soon as it is raised, except
-- 'queue_refuses' (the queue rejects messages), which can end before its first report sets `told_at`.
RETURNING code, code <> 'queue_refuses' OR told_at IS NOT NULL AS was_reported
