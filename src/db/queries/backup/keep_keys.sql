-- Keeps those of the next :rows_max keys whose mails must outlast a restore. The next statement deletes these rows.
INSERT INTO outbox_kept_keys (key, secret_id, outbox_id, fingerprint)
SELECT known.key, known.secret_id, known.outbox_id, known.fingerprint
FROM (SELECT * FROM intent_keys ORDER BY key LIMIT :rows_max) known
CROSS JOIN outbox o ON o.id = known.outbox_id
WHERE {is_kept_by_restore}
ON CONFLICT DO NOTHING
