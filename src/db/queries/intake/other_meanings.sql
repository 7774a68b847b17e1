-- Which intents have a known key with another meaning. Fingerprints are compared by the secret and the
-- encoding that made the stored one; where those are retired, the key alone decides.
SELECT DISTINCT j.key AS position
FROM json_each(:intents) j, json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key'
  JOIN outbox o ON o.id = known.outbox_id
WHERE o.fingerprint_version = j.value ->> 'fingerprint_version'
  AND EXISTS (SELECT 1 FROM json_each(j.value, '$.keys') s
    WHERE s.value ->> 'secret_id' = o.fingerprint_secret_id AND s.value ->> 'fingerprint' <> o.fingerprint)
