-- Corrects an operator's mistake when a provider reports events, such as deliveries.
--
-- Example: the outcome of mail A was unknown, and an operator marked it as sent ('verdict_sent') with the message id X.
-- A new event (`proof`) shows that X belongs to mail B, so A goes back to `unknown`.
WITH proof AS (
  SELECT
    r.outbox_id AS id,
    -- min() picks one value if a mail has several new events.
    min(r.message_id) AS message_id,
    min(r.provider) AS provider,
    -- `provider_scope` names the account at the provider. Prefer the name stored with mail B (`owner`) to the event's,
    -- because the setting PROVIDER_SCOPE may have changed since B was sent.
    min(coalesce(owner.provider_scope, r.provider_scope)) AS provider_scope
  FROM receipts r
  CROSS JOIN outbox owner ON owner.id = r.outbox_id
  -- The new events, which this transaction is processing.
  WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL AND r.message_id IS NOT NULL
  GROUP BY r.outbox_id
)
UPDATE outbox AS mistaken
SET
  status = 'unknown', cause = 'verdict_disproved', last_error = 'verdict_disproved', provider_message_id = NULL,
  settled_at = NULL, pruned_at = NULL, updated_at = :now
FROM proof
WHERE mistaken.provider = proof.provider
  AND mistaken.provider_scope = proof.provider_scope
  AND mistaken.provider_message_id = proof.message_id
  AND mistaken.id <> proof.id
  AND mistaken.cause = 'verdict_sent'
  -- No event has confirmed the operator's entry.
  AND mistaken.delivery IS NULL
