-- Tries again to link the newest unmatched provider events to their mails, which may have got their message ids since.
-- The relay runs this statement every minute.
--
-- `receipts` holds the provider events.
WITH RECURSIVE event AS MATERIALIZED (
  SELECT *
  FROM receipts
  WHERE outbox_id IS NULL AND received_at > :since
  ORDER BY received_at DESC
  LIMIT :rows_max
),
{accounts}
UPDATE receipts
SET outbox_id = found.outbox_id
FROM (SELECT event.event_id, {mail_of_event} AS outbox_id FROM event) AS found
WHERE receipts.event_id = found.event_id AND found.outbox_id IS NOT NULL
