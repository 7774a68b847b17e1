-- Gives a mail the status `unknown` (it may or may not have been sent) if the provider accepted it under a message id
-- that belongs to another mail. :changes lists the mails that the provider has just accepted. accept.sql runs first and
-- stores their message ids, so a mail that still has none had such a conflict.
--
-- {message_id_conflict} sets the status `unknown` with this cause, and keeps Workers from sending the mail.
UPDATE outbox
SET {message_id_conflict}
FROM json_each(:changes) c
WHERE outbox.id = c.value ->> 'id' AND outbox.provider_message_id IS NULL AND outbox.status <> 'unknown'
