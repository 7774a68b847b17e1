-- Deletes the attachments of resolved mails. This statement applies the retention to `unknown` mails that an operator
-- resolved by :settled_until, by sending them again.
--
-- `letter_gone` is 1 once the content of a resolved mail has been deleted.
DELETE FROM attachments
WHERE outbox_id IN (
  SELECT id
  FROM outbox
  WHERE resolved_at <= :settled_until AND resolved_at IS NOT NULL AND letter_gone = 0
  ORDER BY resolved_at
  LIMIT :rows_max
)
