-- Keeps those of the next :rows_max recipients whose mails must outlast a restore. The next statement deletes these
-- rows.
INSERT INTO outbox_kept_recipients (outbox_id, position, is_to, recipient_hash, domain_hash)
SELECT r.outbox_id, r.position, r.is_to, r.recipient_hash, r.domain_hash
FROM (SELECT * FROM outbox_recipients ORDER BY outbox_id, position LIMIT :rows_max) r
CROSS JOIN outbox o ON o.id = r.outbox_id
WHERE {is_kept_by_restore}
ON CONFLICT DO NOTHING
