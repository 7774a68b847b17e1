-- Corrects an operator's mistake when a provider reports events, such as deliveries.
--
-- Example: the outcome of mail A was unknown, and an operator marked it as sent ('verdict_sent') with the message id X.
-- A new event (`proof`) shows that X belongs to mail B, so A goes back to `unknown`.
UPDATE outbox
SET
  status = 'unknown', cause = 'verdict_disproved', last_error = 'verdict_disproved', provider_message_id = NULL,
  settled_at = NULL, pruned_at = NULL, updated_at = :now
FROM (
  SELECT
    r.outbox_id AS id,
    min(r.message_id) AS message_id,
    min(r.provider) AS provider,
    -- `provider_scope` names the account at the provider. Prefer the name stored with mail B (`o`) to the event's,
    -- because the setting PROVIDER_SCOPE may have changed since B was sent.
    min(coalesce(o.provider_scope, r.provider_scope)) AS provider_scope
  FROM receipts r
  CROSS JOIN outbox o ON o.id = r.outbox_id
  -- The new events, which this transaction is processing.
  WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL AND r.message_id IS NOT NULL
  GROUP BY r.outbox_id
) AS proof
WHERE outbox.provider = proof.provider
  AND outbox.provider_scope = proof.provider_scope
  AND outbox.provider_message_id = proof.message_id
  AND outbox.id <> proof.id
  AND outbox.cause = 'verdict_sent'
  -- No event has confirmed the operator's entry.
  AND outbox.delivery IS NULL
