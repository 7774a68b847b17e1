-- Stores the events that a provider has just reported, such as bounces, in `receipts`. Each is linked to its mail if
-- that can be found. A repeated event changes nothing, unless its mail was missing before and is found now.
--
-- {new_events} unpacks the incoming JSON into the table `event`. {accounts} is a recursive query that lists our
-- accounts at the provider, in which {mail_of_event} below searches for the mail.
WITH RECURSIVE {new_events}, {accounts}
INSERT INTO receipts (
  -- All but the last two columns are copied from `event`. new_events.sql describes them.
  event_id, news, detail, at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, is_exact,
  is_refusal, fault, received_at, outbox_id
)
-- {mail_of_event} is the id of the event's mail, found by our tag or by the provider's message id, or NULL.
SELECT event.*, :now, {mail_of_event}
FROM event
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (event_id) DO UPDATE
SET outbox_id = excluded.outbox_id
WHERE receipts.outbox_id IS NULL AND excluded.outbox_id IS NOT NULL
