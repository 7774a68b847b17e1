-- Gives an app that is kept apart its own keys for the mails that it recorded before, under keys that all apps share.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT j.value ->> '$.keys[0].key', j.value ->> '$.keys[0].secret_id', before.id
FROM json_each(:intents) j, json_each(j.value, '$.shared_keys') k JOIN intent_keys known ON known.key = k.value
  JOIN outbox before ON before.id = known.outbox_id
WHERE {was_recorded_by_app}
ON CONFLICT (key) DO NOTHING
