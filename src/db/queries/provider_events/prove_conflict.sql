-- Handles a provider event whose message id already belongs to another mail. It runs right after prove.sql, which gives
-- each mail the message id from its new events (`proof`), so a mail that still has none has such a conflict.
--
-- The mail becomes `unknown`: an operator must decide whether it was sent. Its lock and its schedule are cleared so
-- that no Worker sends it, and so are the marks of an earlier outcome (`settled_at`, `pruned_at`, `dead_class`).
--
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce.
-- - An event with a mail (`outbox_id`) but no `processed_at` is new: this transaction is processing it.
-- - `suspect` and the `lone_` columns track whether a mail crashes Workers.
UPDATE outbox
SET
  status = 'unknown', cause = 'message_id_conflict', last_error = 'message_id_conflict', settled_at = NULL,
  pruned_at = NULL, dead_class = NULL, claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0,
  next_attempt_at = NULL, relay_at = NULL, updated_at = :now
FROM (
  SELECT
    r.outbox_id AS id,
    min(r.message_id) AS message_id,
    min(r.provider) AS provider,
    min(r.provider_scope) AS provider_scope
  FROM receipts r
  WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL AND r.message_id IS NOT NULL
  GROUP BY r.outbox_id
) AS proof
WHERE outbox.id = proof.id
  AND outbox.provider_message_id IS NULL
  -- A mail that is already `unknown` gets this cause too, unless an operator has dealt with it.
  AND (outbox.status <> 'unknown' OR (outbox.cause <> 'message_id_conflict' AND outbox.resolved_at IS NULL))
