-- Condition: the intent `j` has another fingerprint than the recorded mail `before`. Fingerprints are compared under the
-- secret and the encoding of the stored one. If either is retired, the condition is false, and the key alone decides.
(before.fingerprint_version = j.value ->> 'fingerprint_version'
    AND EXISTS (SELECT 1 FROM json_each(j.value, '$.keys') s
      WHERE s.value ->> 'secret_id' = before.fingerprint_secret_id AND s.value ->> 'fingerprint' <> before.fingerprint))
