-- Which intents are recorded already, and whether the caller may know that: it recorded the mail, or says the same.
SELECT j.key AS position, {is_callers} IS TRUE
  OR EXISTS (SELECT 1 FROM json_each(j.value, '$.keys') s WHERE s.value ->> 'fingerprint' = before.fingerprint)
  AS is_own
FROM json_each(:intents) j CROSS JOIN outbox before ON before.id = coalesce({known_mail}, {shared_mail})
