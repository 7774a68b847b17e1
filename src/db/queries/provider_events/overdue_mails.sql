-- Lists, for the details of a day's reconciliation, the mails that were due before the day's :end and are still
-- waiting, being sent or `unknown`.
--
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `seq > 0` is always true, and makes SQLite search an index instead of scanning.
SELECT *, NULL AS waits_until, seq AS place
FROM (
  SELECT id, seq, family, status, cause, delivery, created_at, settled_at
  FROM outbox INDEXED BY outbox_due
  WHERE relay_at IS NOT NULL AND created_at < :end AND coalesce(not_before, 0) < :end
  UNION ALL
  SELECT id, seq, family, status, cause, delivery, created_at, settled_at
  FROM outbox INDEXED BY outbox_unknown
  WHERE seq > 0 AND status = 'unknown' AND resolved_at IS NULL AND created_at < :end
)
ORDER BY seq
LIMIT :rows_max
