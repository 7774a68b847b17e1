-- Deletes the links from facts to the secrets in pruned letters.
DELETE FROM letter_secrets
WHERE outbox_id IN (
  SELECT id FROM outbox WHERE settled_at <= :settled_until AND pruned_at IS NULL ORDER BY settled_at LIMIT :rows_max)
