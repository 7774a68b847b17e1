-- Tries again to link the newest unmatched provider events to their mails, which may have got their message ids since.
-- It runs every minute.
--
-- `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce.
WITH RECURSIVE event AS MATERIALIZED (
  SELECT *
  FROM receipts
  WHERE outbox_id IS NULL AND received_at > :since
  ORDER BY received_at DESC
  LIMIT :rows_max
),
-- {accounts} defines `account`: every account (`scope`) ever used at the providers in `event`. A message id can only be
-- looked up together with an account.
{accounts}
UPDATE receipts
SET outbox_id = found.outbox_id
-- {mail_of_event} is the id of the event's mail, found by our tag or by the provider's message id, or NULL.
FROM (SELECT event.event_id, {mail_of_event} AS outbox_id FROM event) AS found
WHERE receipts.event_id = found.event_id AND found.outbox_id IS NOT NULL
