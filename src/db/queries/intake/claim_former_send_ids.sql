-- Gives the caller's open mails the names of their sends as they are hashed now, where they were recorded under another
-- owner.
UPDATE outbox
SET send_id = (SELECT j.value ->> 'send_id' FROM json_each(:intents) j, json_each(j.value, '$.former_send_ids') h
  WHERE h.value = outbox.send_id)
WHERE id IN (SELECT ({formerly_named}) FROM json_each(:intents) j)
