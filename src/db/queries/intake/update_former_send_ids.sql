-- Updates the calling app's unfinished mails to the current hash of their collapse key, before :intents are recorded.
-- The hash changes with the app's name or settings, and duplicates must still be recognised.
--
-- `send_id` is the hash of an intent's `id`, a collapse key: intents that share it result in one waiting mail.
UPDATE outbox
SET send_id = (
  SELECT j.value ->> 'send_id'
  FROM json_each(:intents) j, json_each(j.value, '$.former_send_ids') h
  WHERE h.value = outbox.send_id
)
WHERE id IN (SELECT ({mail_by_former_send_id}) FROM json_each(:intents) j)
