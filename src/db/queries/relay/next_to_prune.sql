-- How many mails are past their retention, up to :rows_max, and their bytes.
SELECT count(*) AS mails, coalesce(sum(letter_bytes), 0) AS bytes
FROM (SELECT letter_bytes FROM outbox WHERE settled_at <= :settled_until AND pruned_at IS NULL
  ORDER BY settled_at LIMIT :rows_max)
