-- Marks a mail as `sent` when a new provider event proves that it was accepted. For example, the call timed out and the
-- mail waits for a retry, but then 'delivered' arrives. This applies in any state, even while a Worker is sending it.
WITH proof AS (
  SELECT
    r.outbox_id AS id,
    -- min() picks one value if a mail has several new events. `provider_scope` is the provider account.
    min(r.message_id) AS message_id,
    min(r.provider) AS provider,
    min(r.provider_scope) AS provider_scope,
    -- An event often arrives before the response is recorded. If the running attempt is the only one that can have been
    -- accepted, the mail ends exactly as that response would have ended it.
    EXISTS (
      SELECT 1
      FROM outbox o
      JOIN attempts a ON a.outbox_id = o.id AND a.claim_token = o.claim_token
      WHERE o.id = r.outbox_id
        -- The attempt is still running, and is not marked as certainly not accepted (`ruled_out_at`).
        AND a.outcome IS NULL
        AND a.ruled_out_at IS NULL
        AND o.claim_expires_at > :now
        -- Exactly one attempt has an unknown outcome.
        AND o.doubts = 1
    ) AS is_of_running_attempt
  -- The new provider events, which this transaction is processing.
  FROM receipts r
  WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL AND r.message_id IS NOT NULL
  GROUP BY r.outbox_id
)
-- OR IGNORE skips a mail whose message id belongs to another mail; prove_conflict.sql handles that case.
UPDATE OR IGNORE outbox
SET
  status = 'sent',
  cause = iif(proof.is_of_running_attempt, 'accepted', 'proved_by_receipt'),
  -- A running attempt has not been counted yet.
  attempt_count = attempt_count + proof.is_of_running_attempt, provider_message_id = proof.message_id,
  -- Keep the stored provider. But a mail that was sent twice on purpose (`first_copy_provider` is set) may have used
  -- two, so the event's provider wins.
  provider = iif(first_copy_provider IS NULL, coalesce(outbox.provider, proof.provider), proof.provider),
  provider_scope = coalesce(outbox.provider_scope, proof.provider_scope),
  settled_at = coalesce(settled_at, :now),
  -- Clear the mail's errors, its lock and schedule ({stop_sending}), and its count of Worker crashes (`lone_deaths`).
  dead_class = NULL, last_error = NULL, {stop_sending}, lone_deaths = 0, updated_at = :now
FROM proof
WHERE outbox.id = proof.id
  AND (
    outbox.provider_message_id IS NULL
    -- An operator may have declared the mail sent ('verdict_sent') and entered a message id by hand. The event's id
    -- replaces that one, unless an earlier event has confirmed it by setting `delivery`.
    OR (
      outbox.cause = 'verdict_sent' AND outbox.delivery IS NULL AND outbox.provider_message_id <> proof.message_id
    )
  )
