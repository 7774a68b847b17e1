-- Cancels the new mails among :intents whose rows come after a later change of their key.
WITH mail (id) AS (
  SELECT requested.value ->> 'id' FROM json_each(:intents) requested WHERE {is_overtaken}
  -- Without any change, nothing is read. A limit of -1 is none.
  LIMIT -EXISTS (SELECT 1 FROM outbox_key_changes WHERE key > '')
)
{cancel}
