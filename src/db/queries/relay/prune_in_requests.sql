-- Erases old mails from stored batch requests that are kept only for their `unknown` mails. This is a step of pruning,
-- which removes the personal data of mails that ended by :settled_until.
WITH mail (id) AS (
  SELECT id
  FROM outbox
  WHERE settled_at <= :settled_until AND pruned_at IS NULL
  ORDER BY settled_at
  LIMIT :rows_max
) {erase_from_requests}
