-- Deletes the letters of mails that an operator has resolved and that stay unknown, after the same retention.
DELETE FROM letters
WHERE outbox_id IN (SELECT id FROM outbox WHERE resolved_at <= :settled_until AND resolved_at IS NOT NULL
  AND letter_gone = 0
  ORDER BY resolved_at LIMIT :rows_max)
