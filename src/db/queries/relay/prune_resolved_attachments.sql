-- Deletes the attachments of resolved unknown mails that are past their retention.
DELETE FROM attachments
WHERE outbox_id IN (SELECT id FROM outbox WHERE resolved_at <= :settled_until AND resolved_at IS NOT NULL
  AND letter_gone = 0
  ORDER BY resolved_at LIMIT :rows_max)
