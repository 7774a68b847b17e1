-- Condition: the requested mail `j` differs from the stored mail `before`. They are compared by fingerprint, a keyed
-- hash of recipient, content, attachments and sending window.
--
-- Hashing secrets can be rotated, so `keys` in `j` has an item `s` with a fingerprint for each secret. Only
-- fingerprints with the same secret and format version are comparable. If there is no such pair, the condition is
-- false, and the mails count as equal.
(
  before.fingerprint_version = j.value ->> 'fingerprint_version'
  AND EXISTS (
    SELECT 1
    FROM json_each(j.value, '$.keys') s
    WHERE s.value ->> 'secret_id' = before.fingerprint_secret_id AND s.value ->> 'fingerprint' <> before.fingerprint
  )
)
