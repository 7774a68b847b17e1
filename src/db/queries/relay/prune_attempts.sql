-- Deletes the attempts of old mails. This is a step of pruning, which removes the personal data of mails that ended by
-- :settled_until.
DELETE FROM attempts
WHERE outbox_id IN (
  SELECT id
  FROM outbox
  WHERE settled_at <= :settled_until AND pruned_at IS NULL
  ORDER BY settled_at
  LIMIT :rows_max
)
