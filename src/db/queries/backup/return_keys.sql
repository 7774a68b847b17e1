-- Puts back the next kept keys. A key that the backup has for another mail goes to the newer of the two, as it does
-- when it has expired, or when it names a mail's highest revision.
INSERT INTO intent_keys (key, secret_id, outbox_id, fingerprint)
SELECT kept.key, kept.secret_id, o.id, kept.fingerprint
FROM (SELECT * FROM outbox_kept_keys ORDER BY key LIMIT :rows_max) kept
-- The key of a dropped replacement goes to an equal mail, or back to the one that has left before it.
CROSS JOIN outbox o ON o.id = coalesce(
  (SELECT id FROM outbox WHERE id = kept.outbox_id),
  (SELECT coalesce(mail_id, left_id) FROM outbox_key_changes WHERE key = kept.key)
)
WHERE true
ON CONFLICT (key) DO UPDATE
SET outbox_id = excluded.outbox_id, fingerprint = excluded.fingerprint
WHERE (SELECT created_at FROM outbox WHERE id = excluded.outbox_id)
  >= (SELECT created_at FROM outbox WHERE id = intent_keys.outbox_id)
