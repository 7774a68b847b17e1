-- Returns which :intents are already recorded. It runs if the current settings would refuse some of them. `is_own` is
-- whether the caller may learn of the mail: it recorded the mail, or submitted the same fingerprint (content hash).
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
