-- Refuses the request where a known key comes with another meaning, as other_meanings has it.
INSERT INTO guards (broken)
SELECT 'meaning'
FROM json_each(:intents) j, json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key'
  JOIN outbox o ON o.id = known.outbox_id
WHERE o.fingerprint_version = j.value ->> 'fingerprint_version'
  AND EXISTS (SELECT 1 FROM json_each(j.value, '$.keys') s
    WHERE s.value ->> 'secret_id' = o.fingerprint_secret_id AND s.value ->> 'fingerprint' <> o.fingerprint)
LIMIT 1
