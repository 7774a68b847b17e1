-- Which intents have a known key with another meaning.
SELECT DISTINCT j.key AS position
FROM json_each(:intents) j, json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key'
  JOIN outbox before ON before.id = known.outbox_id
WHERE {other_fingerprint}
