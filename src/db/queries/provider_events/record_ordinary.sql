-- Stores each event as processed that is about a mail which is known to be sent under this very message id.
WITH {new_events}
INSERT INTO receipts (event_id, news, detail, at, provider, provider_scope, message_id, tagged_id, recipient_hash,
  of_the_row, is_exact, is_refusal, received_at, outbox_id, processed_at)
SELECT event.*, :now, o.id, :now
FROM event CROSS JOIN outbox o
WHERE o.provider = event.provider AND o.provider_scope = event.provider_scope
  AND o.provider_message_id = event.message_id AND o.cause = 'accepted' AND o.id = coalesce(event.tagged_id, o.id)
ON CONFLICT (event_id) DO NOTHING
