-- Notes who did not get a mail that the provider has, or may have, accepted for the others.
UPDATE outbox SET left_out = c.value ->> 'leaves_out'
FROM json_each(:changes) c
WHERE outbox.id = c.value ->> 'id' AND outbox.provider_message_id IS c.value ->> 'message_id'
