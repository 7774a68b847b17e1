-- Condition: the `requested` mail differs from the request for which the mail `existing` is stored. They are compared
-- by fingerprint, a keyed hash of recipient, content, one-time codes, attachments and sending window.
--
-- Hashing secrets can be rotated, so `keys` in `requested` has an item `hashed` with a fingerprint for each secret.
-- Only fingerprints with the same secret are comparable. If there is no such pair, the condition is false, and the
-- mails count as equal.
iif(
  -- A backfilled mail has no fingerprint, and the version 0.
  existing.fingerprint_version > 0 AND requested.value ->> 'fingerprint_version' > 0
  AND EXISTS (
    SELECT 1
    FROM json_each(requested.value, '$.keys') hashed
    WHERE hashed.value ->> 'secret_id' = existing.fingerprint_secret_id
      AND existing.fingerprint <> iif(
        existing.fingerprint_version = 1, hashed.value ->> 'fingerprint_without_codes', hashed.value ->> 'fingerprint'
      )
  ),
  -- A request that was merged into `existing` has its own fingerprint, which is {merged_fingerprint}.
  NOT EXISTS (
    SELECT 1 FROM json_each(requested.value, '$.keys') hashed
    WHERE hashed.value ->> 'fingerprint' = {merged_fingerprint}
  ),
  0
)
