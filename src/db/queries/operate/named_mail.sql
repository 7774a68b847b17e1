-- Finds the mail that one of :texts identifies, and reads it with its content (`letters`). Each text is tried as our
-- mail id, and as a message id at each of :providers.
--
-- {accounts} defines `account`: every account (`scope`) ever used at the providers in `event`. A message id can only be
-- looked up together with an account.
WITH RECURSIVE event (provider) AS (SELECT value FROM json_each(:providers)), {accounts}
-- {stored_mail} is the columns needed to display the mail `o`, such as its id and template.
SELECT {stored_mail}, l.body AS content
FROM outbox o
LEFT JOIN letters l ON l.outbox_id = o.id
WHERE o.seq IN (
  SELECT o.seq
  FROM json_each(:texts) j
  CROSS JOIN outbox o ON o.id = j.value
  UNION ALL
  SELECT o.seq
  FROM json_each(:texts) j
  CROSS JOIN account
  CROSS JOIN outbox o ON o.provider = account.provider AND o.provider_scope = account.scope
    AND o.provider_message_id = j.value
)
LIMIT 1
