-- The provider's newest events about a mail, oldest first.
SELECT news, detail, at, received_at
FROM (SELECT * FROM receipts WHERE outbox_id = :id ORDER BY at DESC LIMIT :rows_max)
ORDER BY at, received_at
