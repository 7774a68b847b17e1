-- Marks the mails whose content the prune_resolved statements have just deleted. This statement applies the retention
-- to `unknown` mails that an operator resolved by :settled_until, by sending them again. A trigger then deletes their
-- stored provider requests, unless other mails still need them.
--
-- `letter_gone` is 1 once the content of a resolved mail has been deleted.
UPDATE outbox
SET letter_gone = 1
WHERE id IN (
  SELECT id
  FROM outbox
  WHERE resolved_at <= :settled_until AND resolved_at IS NOT NULL AND letter_gone = 0
  ORDER BY resolved_at
  LIMIT :rows_max
)
