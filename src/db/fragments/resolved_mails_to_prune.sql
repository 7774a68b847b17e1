-- Subquery: the ids of the next resolved mails whose retention period is over. A mail is resolved when its outcome is
-- unknown and an operator has sent it again. `letter_gone` is 1 once its content has been deleted.
(
  SELECT id
  FROM outbox
  WHERE resolved_at <= :settled_until AND resolved_at IS NOT NULL AND letter_gone = 0
  ORDER BY resolved_at
  LIMIT :rows_max
)
