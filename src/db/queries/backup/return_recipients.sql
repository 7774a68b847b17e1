-- Puts back the next kept recipients that the backup lacks, and gives the others their later results.
INSERT INTO outbox_recipients (outbox_id, position, is_to, recipient_hash, domain_hash, {recipient_result})
SELECT outbox_id, position, is_to, recipient_hash, domain_hash, {recipient_result}
FROM (SELECT * FROM outbox_kept_recipients ORDER BY outbox_id, position LIMIT :rows_max) kept
WHERE EXISTS (SELECT 1 FROM outbox WHERE id = kept.outbox_id)
ON CONFLICT DO UPDATE
SET ({recipient_result}) = (
  excluded.delivery, excluded.delivery_at, excluded.delivery_detail, excluded.fault, excluded.cause, excluded.unclear
)
WHERE recipient_hash = excluded.recipient_hash AND coalesce(excluded.delivery_at, 0) >= coalesce(delivery_at, 0)
  AND (SELECT status FROM outbox WHERE id = outbox_id) IN ('sent', 'unknown')
