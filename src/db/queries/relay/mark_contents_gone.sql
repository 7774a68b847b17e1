-- Sets `letter_gone` ("content deleted") on the mails whose content the prune_resolved_*.sql statements have just
-- deleted. A trigger then deletes their stored provider requests, unless other mails still need them.
--
-- A mail is resolved when its outcome is unknown and an operator has sent it again. Its retention counts from then, and
-- is over if that was by :settled_until.
UPDATE outbox
SET letter_gone = 1
WHERE id IN (
  SELECT id
  FROM outbox
  WHERE resolved_at <= :settled_until AND resolved_at IS NOT NULL AND letter_gone = 0
  ORDER BY resolved_at
  LIMIT :rows_max
)
