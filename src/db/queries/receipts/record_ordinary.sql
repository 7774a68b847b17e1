-- Stores an event as processed, if it is about a mail that is known to be sent under this very message id.
INSERT INTO receipts (event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id,
  recipient_hash, of_the_row, is_exact, is_refusal, outbox_id, processed_at)
SELECT :event_id, :news, :detail, :at, :now, :provider, :provider_scope, :message_id, :tagged_id, :recipient_hash,
  :of_the_row, :is_exact, :is_refusal, o.id, :now
FROM outbox o
WHERE o.provider = :provider AND o.provider_scope = :provider_scope AND o.provider_message_id = :message_id
  AND o.cause = 'accepted' AND o.id = coalesce(:tagged_id, o.id)
ON CONFLICT (event_id) DO NOTHING
