-- Links earlier unmatched provider events to a mail whose message id a new event has just supplied (see prove.sql).
--
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce.
-- - An event with a mail (`outbox_id`) but no `processed_at` is new: this transaction is processing it.
UPDATE receipts
SET outbox_id = proved.id
FROM (
  SELECT DISTINCT o.id, o.provider, o.provider_message_id
  FROM receipts r
  JOIN outbox o ON o.id = r.outbox_id AND o.provider_message_id = r.message_id
  WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL
) AS proved
WHERE receipts.outbox_id IS NULL
  AND receipts.message_id = proved.provider_message_id
  AND receipts.provider = proved.provider
