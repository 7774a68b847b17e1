-- Deletes the `letter_secrets` rows of resolved mails after the retention period. A mail is resolved when its outcome
-- is unknown and an operator has sent it again. Its retention counts from then, and is over if that was by
-- :settled_until.
--
-- - `letter_secrets` records which mails carry one-time codes or links, so that a corrected version of such a mail
--   can repeat them.
-- - `letter_gone` is 1 once the content of a resolved mail has been deleted.
DELETE FROM letter_secrets
WHERE outbox_id IN (
  SELECT id
  FROM outbox
  WHERE resolved_at <= :settled_until AND resolved_at IS NOT NULL AND letter_gone = 0
  ORDER BY resolved_at
  LIMIT :rows_max
)
