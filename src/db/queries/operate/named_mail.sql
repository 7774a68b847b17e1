-- Finds the mail that an unreadable provider event is about, with its content (`letters`) if that is still stored.
-- :texts lists the event's strings that could be our id for the mail, or a provider's. Any one match is returned.
--
-- The index of providers' ids is on (provider, our account there, id), so an id must be tried under every account.
-- {accounts} defines the table `account (provider, scope)`, with a row for each account (`scope`) that has sent a mail.
-- It reads the providers' names from a table that must be called `event`, which here just holds :providers.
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
