-- Deletes the alarms that raise_alarms.sql, earlier in this transaction, did not find again. `told` is whether an alarm
-- was ever reported; only 'queue_refuses' is not reported at once.
DELETE FROM alarms
WHERE seen_at < :now
RETURNING code, code <> 'queue_refuses' OR told_at IS NOT NULL AS told
