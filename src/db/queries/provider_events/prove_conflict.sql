-- open, dead_letter, failed, ... -> unknown: the mail was accepted, but under a message id that belongs to another
-- mail. A mail that is unknown already, and not resolved, gets this cause too.
UPDATE outbox
SET status = 'unknown', cause = 'message_id_conflict', last_error = 'message_id_conflict', settled_at = NULL,
  pruned_at = NULL, dead_class = NULL, claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0,
  next_attempt_at = NULL, relay_at = NULL, updated_at = :now
FROM (SELECT r.outbox_id AS id, min(r.message_id) AS message_id, min(r.provider) AS provider,
    min(r.provider_scope) AS provider_scope
  FROM receipts r WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL AND r.message_id IS NOT NULL
  GROUP BY r.outbox_id) AS proof
WHERE outbox.id = proof.id AND outbox.provider_message_id IS NULL
  AND (outbox.status <> 'unknown' OR (outbox.cause <> 'message_id_conflict' AND outbox.resolved_at IS NULL))
