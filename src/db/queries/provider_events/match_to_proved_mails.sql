-- Links a provider's earlier reports about a mail (rows of `receipts`) to that mail, once its message id is known.
--
-- Example: a send timed out, so we never learned its message id X, and a report about X matched no mail. A new report
-- has both X and our own mail id, and prove.sql has just stored X with the mail. The first report now matches too.
UPDATE receipts
SET outbox_id = proved.id
FROM (
  SELECT DISTINCT o.id, o.provider, o.provider_message_id
  FROM receipts r
  JOIN outbox o ON o.id = r.outbox_id AND o.provider_message_id = r.message_id
  -- The new reports, which this transaction is processing.
  WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL
) AS proved
WHERE receipts.outbox_id IS NULL
  AND receipts.message_id = proved.provider_message_id
  AND receipts.provider = proved.provider
