-- Lists a page of the mails that were accepted up to :taken_until and have no final provider event, the oldest first.
-- :without_reports lists the providers that send no events.
SELECT id, seq, family, settled_at, delivery, provider_message_id
FROM outbox INDEXED BY outbox_undelivered
WHERE status = 'sent'
  AND pruned_at IS NULL
  AND (delivery IS NULL OR delivery IN ('scheduled', 'sent', 'delayed'))
  AND settled_at <= :taken_until
  AND (settled_at, seq) > (:after_at, :after_seq)
  AND coalesce(provider, '') NOT IN (SELECT value FROM json_each(:without_reports))
ORDER BY settled_at, seq
LIMIT :rows_max
