-- Returns which mails of a request are already stored (as `existing`). It runs if the current settings would refuse
-- some of them, because a repeated request must still get its original response. Each item `j` of the JSON list
-- :intents is one requested mail.
--
-- `is_own` is whether the calling app may see the stored mail: it submitted that mail, or is submitting an identical
-- one. `keys` has the fingerprint (content hash) of `j` under each hashing secret.
--
-- - {belongs_to_caller} is true if the mail `existing` belongs to the calling app.
-- - {mail_by_key} is the id of the stored mail with the same deduplication key as `j`, or NULL.
-- - {mail_by_shared_key} finds the mail for `j` by the hash that its key had while the app shared keys with other apps.
SELECT
  j.key AS position,
  {belongs_to_caller} IS TRUE
  OR EXISTS (
    SELECT 1
    FROM json_each(j.value, '$.keys') hashed
    WHERE hashed.value ->> 'fingerprint' = existing.fingerprint
  ) AS is_own
FROM json_each(:intents) j
CROSS JOIN outbox existing ON existing.id = coalesce({mail_by_key}, {mail_by_shared_key})
