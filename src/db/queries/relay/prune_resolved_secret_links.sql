-- Deletes the links to the secrets of resolved mails. This statement applies the retention to `unknown` mails that an
-- operator resolved by :settled_until, by sending them again.
--
-- - `letter_secrets` links a fact (a key without its revision) to the mails that carry its one-time codes or links.
-- - `letter_gone` is 1 once the content of a resolved mail has been deleted.
DELETE FROM letter_secrets
WHERE outbox_id IN (
  SELECT id
  FROM outbox
  WHERE resolved_at <= :settled_until AND resolved_at IS NOT NULL AND letter_gone = 0
  ORDER BY resolved_at
  LIMIT :rows_max
)
