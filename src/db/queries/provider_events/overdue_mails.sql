-- Lists, for the details of the daily consistency check (reconciliation), the mails that were due before the checked
-- day's :end and are still waiting, being sent or `unknown`.
--
-- - `relay_at` is the time of a mail's next periodic check. It is set only while the mail is waiting or being sent.
-- - `seq > 0` is always true, and makes SQLite search an index instead of scanning.
--
-- All lists of mails have the same columns, so `waits_until` is present but unused. `place` is for paging.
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
