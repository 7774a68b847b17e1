-- Marks the mails as pruned. That takes them out of the selection, so it runs after the statements that share it.
UPDATE outbox
SET pruned_at = :now, search_text = NULL
WHERE id IN (
  SELECT id FROM outbox WHERE settled_at <= :settled_until AND pruned_at IS NULL ORDER BY settled_at LIMIT :rows_max)
