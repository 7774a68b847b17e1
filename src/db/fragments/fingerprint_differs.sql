-- Condition: the `requested` mail differs from the stored mail `existing`. They are compared by fingerprint, a keyed
-- hash of recipient, content, attachments and sending window.
--
-- Hashing secrets can be rotated, so `keys` in `requested` has an item `hashed` with a fingerprint for each secret.
-- Only fingerprints with the same secret and format version are comparable. If there is no such pair, the condition is
-- false, and the mails count as equal.
(
  existing.fingerprint_version = requested.value ->> 'fingerprint_version'
  AND EXISTS (
    SELECT 1
    FROM json_each(requested.value, '$.keys') hashed
    WHERE hashed.value ->> 'secret_id' = existing.fingerprint_secret_id
      AND hashed.value ->> 'fingerprint' <> existing.fingerprint
  )
)
