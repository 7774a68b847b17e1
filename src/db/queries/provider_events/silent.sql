-- Mails that the provider accepted on a day, and about which no event has arrived.
SELECT id, seq, family, status, cause, delivery, created_at, NULL AS waits_until, settled_at, seq AS place
FROM outbox INDEXED BY outbox_undelivered
WHERE status = 'sent' AND pruned_at IS NULL AND delivery IS NULL AND settled_at >= :day AND settled_at < :end
  AND coalesce(provider, '') NOT IN (SELECT value FROM json_each(:without_reports))
ORDER BY settled_at, seq
LIMIT :rows_max
