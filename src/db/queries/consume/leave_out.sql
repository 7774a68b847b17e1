-- Records which recipients did not get a mail that the provider has, or may have, accepted for the others. This
-- statement runs when the consumer records its results: :changes has an item `c` for each mail concerned.
--
-- `left_out` lists the positions of the recipients who are excluded from the mail.
UPDATE outbox
SET left_out = c.value ->> 'leaves_out'
FROM json_each(:changes) c
WHERE outbox.id = c.value ->> 'id' AND outbox.provider_message_id IS c.value ->> 'message_id'
