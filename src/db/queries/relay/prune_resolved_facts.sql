-- Deletes the links from facts to the secrets in the letters of resolved unknown mails.
DELETE FROM letter_secrets
WHERE outbox_id IN (SELECT id FROM outbox WHERE resolved_at <= :settled_until AND resolved_at IS NOT NULL
  AND letter_gone = 0
  ORDER BY resolved_at LIMIT :rows_max)
