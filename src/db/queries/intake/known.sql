-- Returns which mails of a request are already stored. For example, an app submits a mail, the settings change so that
-- it would be refused, and the app repeats the request. The repetition must still get the original response.
--
-- Each item of the JSON list :intents is one `requested` mail, and `existing` is the stored mail that it repeats.
SELECT
  -- This `key` is the index in the JSON list, and not a deduplication key.
  requested.key AS position,
  existing.id,
  -- Unless the calling app is submitting an identical mail or has submitted the stored one, an app that is not allowed
  -- to send this mail stays refused, and learns nothing about another app's mail.
  EXISTS (
    SELECT 1
    -- `keys` has the fingerprint (content hash) of `requested` under each hashing secret.
    FROM json_each(requested.value, '$.keys') hashed
    WHERE existing.fingerprint IN (hashed.value ->> 'fingerprint', hashed.value ->> 'fingerprint_without_codes')
  ) AS is_identical,
  {belongs_to_caller} IS TRUE AS is_own
FROM json_each(:intents) requested
-- Find the mail by its deduplication key, such as `order-7`. Apps share these keys unless they are given private ones.
-- {mail_by_shared_key} finds a mail that the app submitted before it got private keys.
CROSS JOIN outbox existing ON existing.id = coalesce({mail_by_key}, {mail_by_shared_key})
