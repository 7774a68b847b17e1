-- Drops the kept recipients that this transaction has put back.
DELETE FROM outbox_kept_recipients
WHERE (outbox_id, position) IN (
  SELECT outbox_id, position FROM outbox_kept_recipients ORDER BY outbox_id, position LIMIT :rows_max
)
