-- Expression: the id of the mail that the requested mail `j` resulted in, which is a new mail or the one that `j`
-- duplicates. It is used after the request's mails (the JSON list :intents) have been inserted.
coalesce(
  -- {mail_by_key} is the id of the stored mail with the same deduplication key as `j`, or NULL.
  {mail_by_key},
  -- {mail_by_send_id} is the oldest unfinished mail with the same `send_id` as `j`, a label that merges requests.
  {mail_by_send_id},
  (
    -- Otherwise, take a mail of this request that has the label and has already ended. Prefer one that was stored as
    -- waiting (with a `relay_at`), and then the first in the list.
    SELECT inserted.id
    FROM json_each(:intents) item
    JOIN outbox inserted ON inserted.id = item.value ->> 'id'
    WHERE inserted.send_id = j.value ->> 'send_id'
    ORDER BY item.value ->> 'relay_at' IS NULL, item.key
    LIMIT 1
  )
)
