-- Deletes the content of old mails. This is a step of pruning, which removes the personal data of mails that ended by
-- :settled_until.
--
-- `letters` holds each mail's content.
DELETE FROM letters
WHERE outbox_id IN (
  SELECT id
  FROM outbox
  WHERE settled_at <= :settled_until AND pruned_at IS NULL
  ORDER BY settled_at
  LIMIT :rows_max
)
