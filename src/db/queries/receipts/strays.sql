-- What the provider said on a day of mails that nobody here knows.
SELECT message_id, news, at
FROM receipts
WHERE outbox_id IS NULL AND received_at >= :day AND received_at < :end
ORDER BY received_at
LIMIT :rows_max
