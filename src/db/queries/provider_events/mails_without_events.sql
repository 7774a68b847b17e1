-- Lists, for the details of the daily consistency check (reconciliation), the mails accepted between :day and :end for
-- which no provider event has arrived. :providers_without_events lists the providers that send no events.
--
-- All lists of mails have the same columns, so `waits_until` is present but unused. `place` is for paging.
SELECT id, seq, family, status, cause, delivery, created_at, NULL AS waits_until, settled_at, seq AS place
FROM outbox INDEXED BY outbox_undelivered
WHERE status = 'sent'
  -- `pruned_at` is set once a mail's content has been deleted.
  AND pruned_at IS NULL
  AND delivery IS NULL
  AND settled_at >= :day
  AND settled_at < :end
  AND coalesce(provider, '') NOT IN (SELECT value FROM json_each(:providers_without_events))
ORDER BY settled_at, seq
LIMIT :rows_max
