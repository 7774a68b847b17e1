-- Lets a corrected mail repeat the original's "secret", its one-time code or link, even if the app's name or settings
-- changed in between. It runs before a request's mails are stored.
--
-- Example: the app `shop` sends a code under the idempotency key `signup-7`. `letter_secrets` maps a hash of that key
-- (the column `fact`) to the mail (`existing`). After the app is renamed to `store`, the key has another hash, under
-- which a correction would not find the code. So this statement maps the new hash to the same mail.
--
-- Each item of the JSON list :intents is one `requested` mail. `secret_lookup_keys[0]` is a current hash of its key,
-- and `h` is each hash that the key may have had before.
--
-- {belongs_to_caller} is true if the mail `existing` belongs to the calling app.
INSERT INTO letter_secrets (fact, outbox_id)
SELECT requested.value ->> '$.secret_lookup_keys[0]', existing.id
FROM json_each(:intents) requested, json_each(requested.value, '$.former_secret_lookup_keys') h
CROSS JOIN letter_secrets secret_link ON secret_link.fact = h.value
CROSS JOIN outbox existing ON existing.id = secret_link.outbox_id
WHERE {belongs_to_caller}
ON CONFLICT (fact, outbox_id) DO NOTHING
