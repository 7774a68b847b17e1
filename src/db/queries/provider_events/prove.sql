-- Any state without a message id -> sent. An event proves that the mail was accepted, whatever its state and whoever
-- holds it. The event's message id replaces one that an operator gave and nothing has confirmed. OR IGNORE skips a mail
-- whose message id belongs to another mail. An event often arrives before the provider's answer is settled. If the live
-- claim's attempt is the only one that can have been accepted, the mail ends as that answer would have ended it.
-- Of a mail that was sent twice on purpose, the event says which provider the id belongs to.
UPDATE OR IGNORE outbox
SET status = 'sent', cause = iif(proof.is_early, 'accepted', 'proved_by_receipt'),
  attempt_count = attempt_count + proof.is_early, provider_message_id = proof.message_id,
  provider = coalesce(iif(first_copy_provider IS NULL, outbox.provider, NULL), proof.provider),
  provider_scope = coalesce(outbox.provider_scope, proof.provider_scope), settled_at = coalesce(settled_at, :now),
  dead_class = NULL, last_error = NULL, claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0,
  lone_deaths = 0, next_attempt_at = NULL, relay_at = NULL, updated_at = :now
FROM (SELECT r.outbox_id AS id, min(r.message_id) AS message_id, min(r.provider) AS provider,
    min(r.provider_scope) AS provider_scope,
    EXISTS (SELECT 1 FROM outbox o JOIN attempts a ON a.outbox_id = o.id AND a.claim_token = o.claim_token
      WHERE o.id = r.outbox_id AND a.outcome IS NULL AND a.ruled_out_at IS NULL
        AND o.claim_expires_at > :now AND o.doubts = 1) AS is_early
  FROM receipts r WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL AND r.message_id IS NOT NULL
  GROUP BY r.outbox_id) AS proof
WHERE outbox.id = proof.id
  AND (outbox.provider_message_id IS NULL
      OR (outbox.cause = 'verdict_sent' AND outbox.delivery IS NULL
        AND outbox.provider_message_id <> proof.message_id))
