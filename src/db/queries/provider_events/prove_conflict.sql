-- Handles a provider event whose message id already belongs to another mail.
--
-- Example: an event gives mail A the message id X, but mail B has X already. prove.sql, which has just run, therefore
-- left A without an id. A becomes `unknown`: an operator must decide whether it was sent.
UPDATE outbox
-- {message_id_conflict} sets the status `unknown` with this cause, and keeps Workers from sending the mail.
SET {message_id_conflict}
FROM (
  SELECT r.outbox_id AS id
  FROM receipts r
  -- The new provider events, which this transaction is processing.
  WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL AND r.message_id IS NOT NULL
  GROUP BY r.outbox_id
) AS proof
WHERE outbox.id = proof.id
  AND outbox.provider_message_id IS NULL
  -- A mail that is already `unknown` gets this cause too, unless an operator has dealt with it.
  AND (outbox.status <> 'unknown' OR (outbox.cause <> 'message_id_conflict' AND outbox.resolved_at IS NULL))
