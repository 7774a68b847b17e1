-- Stores incoming provider events, each linked to its mail if that can be found. A repeated event changes nothing,
-- unless its mail could not be found before and can be now.
--
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce. `news` is their type.
-- - `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
-- - {new_events} unpacks the incoming JSON into the table `event`, whose columns are those below up to `is_refusal`.
--   `of_the_row` is 1 if the event names no recipient, and so means the mail's only one. `is_exact` is 1 if it names
--   which of several recipients it is about.
-- - {accounts} defines `account`: every account (`scope`) ever used at the providers in `event`. A message id can only
--   be looked up together with an account.
WITH RECURSIVE {new_events}, {accounts}
INSERT INTO receipts (
  event_id, news, detail, at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, is_exact,
  is_refusal, received_at, outbox_id
)
-- {mail_of_event} is the id of the event's mail, found by our tag or by the provider's message id, or NULL.
SELECT event.*, :now, {mail_of_event}
FROM event
WHERE true
ON CONFLICT (event_id) DO UPDATE
SET outbox_id = excluded.outbox_id
WHERE receipts.outbox_id IS NULL AND excluded.outbox_id IS NOT NULL
