-- Marks the letters of resolved mails as gone. A frozen request is deleted with the last of its letters.
UPDATE outbox
SET letter_gone = 1
WHERE id IN (SELECT id
  FROM outbox
  WHERE resolved_at <= :settled_until AND resolved_at IS NOT NULL AND letter_gone = 0
  ORDER BY resolved_at
  LIMIT :rows_max)
