-- Deletes the letters of mails that are past their retention.
DELETE FROM letters
WHERE outbox_id IN (
  SELECT id FROM outbox WHERE settled_at <= :settled_until AND pruned_at IS NULL ORDER BY settled_at LIMIT :rows_max)
