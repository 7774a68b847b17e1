-- Gives an app that is kept apart its own keys for the mails that it recorded before, under keys that all apps share.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT j.value ->> '$.keys[0].key', j.value ->> '$.keys[0].secret_id', o.id
FROM json_each(:intents) j CROSS JOIN outbox o ON o.id = {shared_mail}
WHERE {known_mail} IS NULL
ON CONFLICT (key) DO NOTHING
