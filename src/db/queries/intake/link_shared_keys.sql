-- Stores an app's own keys for mails that it recorded while it still shared its keys with other apps. It runs before
-- :intents are recorded, so that they are recognised as duplicates.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT j.value ->> '$.keys[0].key', j.value ->> '$.keys[0].secret_id', o.id
FROM json_each(:intents) j
CROSS JOIN outbox o ON o.id = {shared_mail}
WHERE {known_mail} IS NULL
ON CONFLICT (key) DO NOTHING
