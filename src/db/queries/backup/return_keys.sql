-- Puts back the next kept keys.
INSERT INTO intent_keys (key, secret_id, outbox_id, fingerprint)
WITH {returning_keys}
SELECT key, secret_id, id, fingerprint FROM returning_keys
WHERE fate IN ('returns', 'displaces')
ON CONFLICT (key) DO UPDATE SET outbox_id = excluded.outbox_id, fingerprint = excluded.fingerprint
