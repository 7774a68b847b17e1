-- Deletes the `letter_secrets` rows of old mails. This is a step of pruning, which removes the personal data of mails
-- that ended by :settled_until.
--
-- `letter_secrets` records which mails carry the one-time codes or links for an app's key (`fact`), so that a corrected
-- version of the mail can repeat them.
DELETE FROM letter_secrets
WHERE outbox_id IN (
  SELECT id
  FROM outbox
  WHERE settled_at <= :settled_until AND pruned_at IS NULL
  ORDER BY settled_at
  LIMIT :rows_max
)
