-- Stores incoming provider events, each linked to its mail if that can be found. A repeated event changes nothing,
-- unless its mail could not be found before and can be now.
--
-- - `receipts` holds the provider events.
-- - `news` is the event type.
-- - `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WITH RECURSIVE {new_events}, {accounts}
INSERT INTO receipts (
  event_id, news, detail, at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, is_exact,
  is_refusal, received_at, outbox_id
)
SELECT event.*, :now, {mail_of_event}
FROM event
WHERE true
ON CONFLICT (event_id) DO UPDATE
SET outbox_id = excluded.outbox_id
WHERE receipts.outbox_id IS NULL AND excluded.outbox_id IS NOT NULL
