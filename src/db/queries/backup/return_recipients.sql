-- Puts back the next kept recipients that the backup lacks.
INSERT INTO outbox_recipients (outbox_id, position, is_to, recipient_hash, domain_hash)
SELECT outbox_id, position, is_to, recipient_hash, domain_hash
FROM (SELECT * FROM outbox_kept_recipients ORDER BY outbox_id, position LIMIT :rows_max) kept
WHERE EXISTS (SELECT 1 FROM outbox WHERE id = kept.outbox_id)
ON CONFLICT DO NOTHING
