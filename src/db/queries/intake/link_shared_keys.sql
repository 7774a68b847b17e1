-- Keeps duplicates recognisable after an app stops sharing its deduplication keys with other apps. For example, an app
-- sends a mail with the key `order-7`, switches to private keys, and repeats the request. The key then has another
-- hash, but must still find the mail.
--
-- This runs before a request's mails are stored, and maps a new hash (`keys[0]`, made with the hashing secret
-- `secret_id`) to the old mail. Each item `j` of the JSON list :intents is one requested mail.
--
-- - {mail_by_shared_key} finds the mail for `j` by the hash that its key had while the app shared keys with other apps.
-- - {mail_by_key} is the id of the stored mail with the same deduplication key as `j`, or NULL.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT j.value ->> '$.keys[0].key', j.value ->> '$.keys[0].secret_id', o.id
FROM json_each(:intents) j
CROSS JOIN outbox o ON o.id = {mail_by_shared_key}
WHERE {mail_by_key} IS NULL
ON CONFLICT (key) DO NOTHING
