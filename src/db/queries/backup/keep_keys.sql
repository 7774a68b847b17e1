-- Keeps the next :rows_max keys. The next statement deletes these rows. A key returns only if its mail does.
INSERT INTO outbox_kept_keys (key, secret_id, outbox_id, fingerprint)
SELECT key, secret_id, outbox_id, fingerprint
FROM (SELECT * FROM intent_keys ORDER BY key LIMIT :rows_max)
-- SQLite needs `WHERE true` to parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT DO NOTHING
