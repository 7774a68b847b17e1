-- Returns which mails of a request are already stored (as `before`). It runs if the current settings would refuse some
-- of them, because a repeated request must still get its original response. Each item `j` of the JSON list :intents is
-- one requested mail.
--
-- `is_own` is whether the calling app may see the stored mail: it submitted that mail, or is submitting an identical
-- one. `keys` has the fingerprint (content hash) of `j` under each hashing secret.
--
-- - {is_callers} is true if the mail `before` belongs to the calling app.
-- - {known_mail} is the id of the stored mail with the same deduplication key as `j`, or NULL.
-- - {shared_mail} finds the mail for `j` by the hash that its key had while the app shared keys with other apps.
SELECT
  j.key AS position,
  {is_callers} IS TRUE
  OR EXISTS (
    SELECT 1
    FROM json_each(j.value, '$.keys') s
    WHERE s.value ->> 'fingerprint' = before.fingerprint
  ) AS is_own
FROM json_each(:intents) j
CROSS JOIN outbox before ON before.id = coalesce({known_mail}, {shared_mail})
