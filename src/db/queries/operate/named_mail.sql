-- Finds a mail that has one of :texts as our id or as its provider's message id, and reads it with its content. The
-- table `event` only passes the providers to the fragment `accounts`, which defines their accounts `s`.
--
-- `letters` holds each mail's content.
WITH RECURSIVE event (provider) AS (SELECT value FROM json_each(:providers)), {accounts}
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
  CROSS JOIN s
  CROSS JOIN outbox o ON o.provider = s.provider AND o.provider_scope = s.scope AND o.provider_message_id = j.value
)
LIMIT 1
