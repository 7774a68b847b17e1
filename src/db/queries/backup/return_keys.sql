-- Puts back the next kept keys. A key that the backup has for another mail goes to the newer of the two, as it does
-- when it has expired, or when it names a mail's highest revision.
INSERT INTO intent_keys (key, secret_id, outbox_id, fingerprint)
SELECT kept.key, kept.secret_id, kept.outbox_id, kept.fingerprint
FROM (SELECT * FROM outbox_kept_keys ORDER BY key LIMIT :rows_max) kept
WHERE EXISTS (SELECT 1 FROM outbox WHERE id = kept.outbox_id)
ON CONFLICT (key) DO UPDATE
SET outbox_id = excluded.outbox_id, fingerprint = excluded.fingerprint
WHERE (SELECT created_at FROM outbox WHERE id = excluded.outbox_id)
  >= (SELECT created_at FROM outbox WHERE id = intent_keys.outbox_id)
