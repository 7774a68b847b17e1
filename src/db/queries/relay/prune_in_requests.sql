-- Erases the mails that are past their retention from shared requests that are only kept for unknown mails.
WITH mail (id) AS (
  SELECT id FROM outbox WHERE settled_at <= :settled_until AND pruned_at IS NULL ORDER BY settled_at LIMIT :rows_max)
{erase_from_requests}
