-- Ends the alarms that this tick has not found again.
DELETE FROM alarms WHERE seen_at < :now RETURNING code, code <> 'queue_refuses' OR told_at IS NOT NULL AS told
