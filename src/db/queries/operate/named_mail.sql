-- Reads one mail with its content (`letters`), given :texts that may each be our id for the mail or a provider's.
--
-- Searching by a provider's id also requires our account at that provider, so the WITH lists every account that has
-- sent a mail. {accounts} expands to the recursive query that builds this list, `account (provider, scope)`. It takes
-- the providers from a table that must be named `event`, although no events are involved here.
WITH RECURSIVE event (provider) AS (SELECT value FROM json_each(:providers)), {accounts}
-- {stored_mail} is the columns needed to display the mail `o`, such as its id and template.
SELECT {stored_mail}, l.body AS content
FROM outbox o
LEFT JOIN letters l ON l.outbox_id = o.id
WHERE o.seq IN (
  -- By our id.
  SELECT outbox.seq
  FROM json_each(:texts) given
  CROSS JOIN outbox ON outbox.id = given.value
  UNION ALL
  -- By the provider's id, under each account.
  SELECT o.seq
  FROM json_each(:texts) given
  CROSS JOIN account
  CROSS JOIN outbox o ON o.provider = account.provider AND o.provider_scope = account.scope
    AND o.provider_message_id = given.value
)
LIMIT 1
