-- Deletes the links to the secrets of old mails. This is a step of pruning, which removes the personal data of mails
-- that ended by :settled_until.
--
-- `letter_secrets` links a fact (a key without its revision) to the mails that carry its one-time codes or links.
DELETE FROM letter_secrets
WHERE outbox_id IN (
  SELECT id
  FROM outbox
  WHERE settled_at <= :settled_until AND pruned_at IS NULL
  ORDER BY settled_at
  LIMIT :rows_max
)
