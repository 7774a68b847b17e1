-- Returns which mails of a request are already stored. For example, an app submits a mail, the settings change so that
-- it would be refused, and the app repeats the request. The repetition must still get the original response.
--
-- Each item of the JSON list :intents is one `requested` mail, and `existing` is the stored mail that it repeats.
SELECT
  requested.key AS position,
  -- `is_own`: the calling app may see the stored mail, because it submitted that mail or is submitting an identical
  -- one.
  {belongs_to_caller} IS TRUE
  OR EXISTS (
    SELECT 1
    -- `keys` has the fingerprint (content hash) of `requested` under each hashing secret.
    FROM json_each(requested.value, '$.keys') hashed
    WHERE hashed.value ->> 'fingerprint' = existing.fingerprint
  ) AS is_own
FROM json_each(:intents) requested
-- Find the mail by its deduplication key, or else by the hash that the key had while the app shared keys with others.
CROSS JOIN outbox existing ON existing.id = coalesce({mail_by_key}, {mail_by_shared_key})
