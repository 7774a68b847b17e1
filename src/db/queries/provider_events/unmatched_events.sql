-- Lists, for the details of the daily consistency check (reconciliation), the provider events received between :day and
-- :end that match no mail.
--
-- `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce. `news` is their type.
SELECT message_id, news AS event_type, at
FROM receipts
WHERE outbox_id IS NULL AND received_at >= :day AND received_at < :end
ORDER BY received_at
LIMIT :rows_max
