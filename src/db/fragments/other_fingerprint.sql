-- Condition: the intent `j` has a different fingerprint than the recorded mail `before`. A fingerprint is the hash of a
-- mail's recipient, content, attachments and sending window.
--
-- The comparison uses the secret and the encoding version of the stored fingerprint. If either is retired, the
-- condition is false, and the key alone decides that the intent is a duplicate.
(
  before.fingerprint_version = j.value ->> 'fingerprint_version'
  AND EXISTS (
    SELECT 1
    FROM json_each(j.value, '$.keys') s
    WHERE s.value ->> 'secret_id' = before.fingerprint_secret_id AND s.value ->> 'fingerprint' <> before.fingerprint
  )
)
