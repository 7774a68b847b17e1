-- Handles a provider event whose message id already belongs to another mail. It runs right after prove.sql, which gives
-- each mail the message id from its new events (`proof`), so a mail that still has none has such a conflict.
--
-- The mail becomes `unknown`: an operator must decide whether it was sent.
--
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce.
-- - An event with a mail (`outbox_id`) but no `processed_at` is new: this transaction is processing it.
UPDATE outbox
-- {message_id_conflict} sets the status `unknown` with this cause, and keeps Workers from sending the mail.
SET {message_id_conflict}
FROM (
  SELECT r.outbox_id AS id
  FROM receipts r
  WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL AND r.message_id IS NOT NULL
  GROUP BY r.outbox_id
) AS proof
WHERE outbox.id = proof.id
  AND outbox.provider_message_id IS NULL
  -- A mail that is already `unknown` gets this cause too, unless an operator has dealt with it.
  AND (outbox.status <> 'unknown' OR (outbox.cause <> 'message_id_conflict' AND outbox.resolved_at IS NULL))
