-- Keeps a mail's one-time code or link (its "secret") findable after the app's name or settings have changed. An app
-- corrects a mail by submitting a new revision under the same idempotency key, which may omit the code.
--
-- 1. The app `shop` sends a code. Its idempotency key has the hash X, and `letter_secrets` points X at that mail
--    (`existing`). The column for the hash is called `fact`.
-- 2. The app is renamed to `store`, which changes the key's hash to Y.
-- 3. The app submits a correction (`requested`, an item of the JSON list :intents), which would find no code under Y.
--    So this statement runs first, and points Y at `existing` too.
--
-- Y is `secret_lookup_keys[0]`. X is among `former_secret_lookup_keys`, the hashes that the key may have had before.
--
-- {belongs_to_caller} requires that `existing` is the calling app's mail, so that no app gets another's code.
INSERT INTO letter_secrets (fact, outbox_id)
SELECT requested.value ->> '$.secret_lookup_keys[0]', existing.id
FROM json_each(:intents) requested, json_each(requested.value, '$.former_secret_lookup_keys') h
CROSS JOIN letter_secrets secret_link ON secret_link.fact = h.value
CROSS JOIN outbox existing ON existing.id = secret_link.outbox_id
WHERE {belongs_to_caller}
ON CONFLICT (fact, outbox_id) DO NOTHING
