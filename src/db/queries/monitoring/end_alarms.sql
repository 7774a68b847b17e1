-- Deletes the alarms whose condition has ended. raise_alarms.sql has just set `seen_at` to :now on all others.
DELETE FROM alarms
WHERE seen_at < :now
RETURNING code, {was_alarm_reported} AS was_reported
