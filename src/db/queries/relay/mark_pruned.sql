-- Marks mails as pruned. This is a step of pruning, which removes the personal data of mails that ended by
-- :settled_until. It runs last, because the mark takes the mails out of the selection that the other steps share.
UPDATE outbox
SET pruned_at = :now, search_text = NULL
WHERE id IN (
  SELECT id
  FROM outbox
  WHERE settled_at <= :settled_until AND pruned_at IS NULL
  ORDER BY settled_at
  LIMIT :rows_max
)
