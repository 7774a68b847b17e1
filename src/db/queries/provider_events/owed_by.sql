-- The mails that were owed by the end of a day, and still wait, are being sent or are unknown.
SELECT *, NULL AS waits_until, seq AS place
FROM (SELECT id, seq, family, status, cause, delivery, created_at, settled_at FROM outbox INDEXED BY outbox_due
  WHERE relay_at IS NOT NULL AND created_at < :end AND coalesce(not_before, 0) < :end
  UNION ALL SELECT id, seq, family, status, cause, delivery, created_at, settled_at
    FROM outbox INDEXED BY outbox_unknown
  WHERE seq > 0 AND status = 'unknown' AND resolved_at IS NULL AND created_at < :end)
ORDER BY seq
LIMIT :rows_max
