-- Expression: the id of the stored mail that stands for the `requested` mail, after the request's mails (the JSON
-- list :intents) have been inserted.
--
-- Not every item gets a mail of its own. It may repeat a deduplication key, such as `order-7`. Or it may be merged into
-- another mail to which the app gave the same label (`send_id`), such as "digest".
coalesce(
  -- `requested` is new or repeats a key: {mail_by_key} is the mail with its key.
  {mail_by_key},
  -- `requested` was merged: {mail_by_send_id} is the oldest unfinished mail with its label.
  {mail_by_send_id},
  (
    -- `requested` was merged into another item of this request, whose mail has already ended, for example as expired.
    SELECT inserted.id
    FROM json_each(:intents) item
    JOIN outbox inserted ON inserted.id = item.value ->> 'id'
    WHERE inserted.send_id = requested.value ->> 'send_id'
    -- Prefer an item that was to be sent (it has a queueing time, `relay_at`), and then the first in the list.
    ORDER BY item.value ->> 'relay_at' IS NULL, item.key
    LIMIT 1
  )
)
