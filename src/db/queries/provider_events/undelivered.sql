-- Lists a page of the sent mails for which the provider has not yet reported a result, such as a delivery or a bounce,
-- the oldest first.
--
-- - `settled_at` is when the provider accepted the mail. Mails accepted after :taken_until are left out.
-- - `delivery` is the progress that the provider has reported.
-- - `pruned_at` is set once the mail's content has been deleted.
-- - :providers_without_events lists the providers that never report results.
SELECT id, seq, family, settled_at, delivery, provider_message_id
FROM outbox INDEXED BY outbox_undelivered
WHERE status = 'sent'
  AND pruned_at IS NULL
  AND (delivery IS NULL OR delivery IN ('scheduled', 'sent', 'delayed'))
  AND settled_at <= :taken_until
  AND (settled_at, seq) > (:after_at, :after_seq)
  AND coalesce(provider, '') NOT IN (SELECT value FROM json_each(:providers_without_events))
ORDER BY settled_at, seq
LIMIT :rows_max
