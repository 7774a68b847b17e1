-- Deletes the `letter_secrets` rows of old mails. This is a step of pruning, which removes the personal data of mails
-- that ended by :settled_until.
--
-- `letter_secrets` records which mail holds the one-time codes or links of a request, so that a corrected version of
-- that mail can repeat them.
DELETE FROM letter_secrets
WHERE outbox_id IN (
  SELECT id
  FROM outbox
  WHERE settled_at <= :settled_until AND pruned_at IS NULL
  ORDER BY settled_at
  LIMIT :rows_max
)
