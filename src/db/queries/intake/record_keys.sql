-- Stores the keys of new mails, and the keys that a newly accepted secret makes for mails known under another secret.
-- An intent that was not recorded because of its send's name gets no keys.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT k.value ->> 'key', k.value ->> 'secret_id', o.id
FROM json_each(:intents) j, json_each(j.value, '$.keys') k
  JOIN outbox o ON o.id = coalesce((SELECT known.outbox_id
      FROM json_each(j.value, '$.keys') other JOIN intent_keys known ON known.key = other.value ->> 'key' LIMIT 1),
      j.value ->> 'id')
WHERE true
ON CONFLICT (key) DO NOTHING
