-- Lets a corrected mail repeat the one-time code or link of the original, even if the app's name or settings changed in
-- between. It runs before a request's mails are stored.
--
-- Example: the app `shop` sends a code under the key `signup-7`. `letter_secrets` maps a hash of that key, called
-- `fact`, to the mail (`existing`). After the app is renamed to `store`, the key has another hash, so this statement
-- adds a row for the new hash.
--
-- Each item of the JSON list :intents is one `requested` mail. `secret_lookup_keys[0]` is a current hash of its key,
-- and `former_secret_lookup_keys` lists the earlier hashes.
--
-- {belongs_to_caller} is true if the mail `existing` belongs to the calling app.
INSERT INTO letter_secrets (fact, outbox_id)
SELECT requested.value ->> '$.secret_lookup_keys[0]', existing.id
FROM json_each(:intents) requested, json_each(requested.value, '$.former_secret_lookup_keys') h
CROSS JOIN letter_secrets secret_link ON secret_link.fact = h.value
CROSS JOIN outbox existing ON existing.id = secret_link.outbox_id
WHERE {belongs_to_caller}
ON CONFLICT (fact, outbox_id) DO NOTHING
