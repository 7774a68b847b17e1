-- Keeps duplicates recognisable after an app stops sharing its deduplication keys with other apps. It runs before a
-- request's mails (the items `requested` of :intents) are stored.
--
-- Example: an app sends a mail with the key `order-7`, switches to private keys, and repeats the request. The key then
-- has another hash, so this statement points the new hash at the old mail.
INSERT INTO intent_keys (key, secret_id, outbox_id, fingerprint)
-- The new hash, and the id of the secret that it was made with. The key of a merged request keeps its fingerprint.
SELECT requested.value ->> '$.keys[0].key', requested.value ->> '$.keys[0].secret_id', o.id, (
  SELECT max(shared.fingerprint)
  FROM json_each(requested.value, '$.shared_keys') hashed
  CROSS JOIN intent_keys shared ON shared.key = hashed.value AND shared.outbox_id = o.id
)
FROM json_each(:intents) requested
-- The old hash finds a mail.
CROSS JOIN outbox o ON o.id = {mail_by_shared_key}
-- The new hashes find none yet.
WHERE {mail_by_key} IS NULL
ON CONFLICT (key) DO NOTHING
