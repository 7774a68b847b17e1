-- Lists, for the details of a day's reconciliation, the provider events received between :day and :end that match no
-- mail.
--
-- - `receipts` holds the provider events.
-- - `news` is the event type.
SELECT message_id, news AS event_type, at
FROM receipts
WHERE outbox_id IS NULL AND received_at >= :day AND received_at < :end
ORDER BY received_at
LIMIT :rows_max
