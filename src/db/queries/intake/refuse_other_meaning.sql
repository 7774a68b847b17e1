-- Guard: refuses the request if a known key comes with another meaning.
INSERT INTO guards (broken)
SELECT 'meaning'
FROM json_each(:intents) j, json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key'
  JOIN outbox before ON before.id = known.outbox_id
WHERE {other_fingerprint}
LIMIT 1
