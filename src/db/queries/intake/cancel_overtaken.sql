-- Cancels the new mails among :intents whose rows come after a later change of their key.
WITH mail (id) AS (
  SELECT requested.value ->> 'id' FROM json_each(:intents) requested
  -- If this transaction is repeated, an equal replacement may have kept the mail of its first run.
  WHERE (SELECT min(mail_id IS NOT requested.value ->> 'id') FROM ({later_changes}))
  -- Without any change, nothing is read. A limit of -1 is none.
  LIMIT -EXISTS (SELECT 1 FROM outbox_key_changes WHERE key > '')
)
{cancel}
