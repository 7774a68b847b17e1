-- A day's events that belong to no mail here.
SELECT message_id, news AS event_type, at
FROM receipts
WHERE outbox_id IS NULL AND received_at >= :day AND received_at < :end
ORDER BY received_at
LIMIT :rows_max
