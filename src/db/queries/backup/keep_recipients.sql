-- Keeps the next :rows_max recipients. The next statement deletes these rows. Each returns only if its mail does.
INSERT INTO outbox_kept_recipients (outbox_id, position, is_to, recipient_hash, domain_hash, {recipient_result})
SELECT outbox_id, position, is_to, recipient_hash, domain_hash, {recipient_result}
FROM (SELECT * FROM outbox_recipients ORDER BY outbox_id, position LIMIT :rows_max)
-- SQLite needs `WHERE true` to parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT DO NOTHING
