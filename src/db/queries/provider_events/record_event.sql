-- Stores events, each with its mail if that can be found. A known event changes nothing, unless it had no mail and has
-- one now.
WITH RECURSIVE {new_events},
{accounts}
INSERT INTO receipts (event_id, news, detail, at, provider, provider_scope, message_id, tagged_id, recipient_hash,
  of_the_row, is_exact, is_refusal, received_at, outbox_id)
SELECT event.*, :now, {mail_of_event}
FROM event
WHERE true
ON CONFLICT (event_id) DO UPDATE SET outbox_id = excluded.outbox_id
WHERE receipts.outbox_id IS NULL AND excluded.outbox_id IS NOT NULL
