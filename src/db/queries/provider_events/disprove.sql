-- sent -> unknown: an operator gave this mail a message id, an event shows that the id is another mail's, and nothing
-- else is known about this mail. The account compared is the other mail's, because PROVIDER_SCOPE may have changed.
UPDATE outbox
SET status = 'unknown', cause = 'verdict_disproved', last_error = 'verdict_disproved', provider_message_id = NULL,
  settled_at = NULL, pruned_at = NULL, updated_at = :now
FROM (SELECT r.outbox_id AS id, min(r.message_id) AS message_id, min(r.provider) AS provider,
    min(coalesce(o.provider_scope, r.provider_scope)) AS provider_scope
  FROM receipts r CROSS JOIN outbox o ON o.id = r.outbox_id
  WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL AND r.message_id IS NOT NULL
  GROUP BY r.outbox_id) AS proof
WHERE outbox.provider = proof.provider AND outbox.provider_scope = proof.provider_scope
  AND outbox.provider_message_id = proof.message_id AND outbox.id <> proof.id AND outbox.cause = 'verdict_sent'
  AND outbox.delivery IS NULL
