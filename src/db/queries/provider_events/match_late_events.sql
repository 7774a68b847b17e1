-- A provider's event, such as a delivery, can arrive before its mail's message id is stored. It then waits in
-- `receipts` without a mail. This statement runs every minute, and tries again to link the newest such events.
WITH RECURSIVE event AS MATERIALIZED (
  SELECT *
  FROM receipts
  WHERE outbox_id IS NULL AND received_at > :since
  ORDER BY received_at DESC
  LIMIT :rows_max
),
-- {accounts} is a recursive query that lists our accounts at the providers, in which {mail_of_event} below searches.
{accounts}
UPDATE receipts
SET outbox_id = found.outbox_id
-- {mail_of_event} is the id of the event's mail, found by our tag or by the provider's message id, or NULL.
FROM (SELECT event.event_id, {mail_of_event} AS outbox_id FROM event) AS found
WHERE receipts.event_id = found.event_id AND found.outbox_id IS NOT NULL
