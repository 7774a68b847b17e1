-- A provider event can arrive before the response to the send is recorded, and then matches no mail. This statement
-- links such events once the transaction has stored the message ids. Each item of :changes has a mail's `id` and its
-- `message_id`. The provider account under which an event arrived does not matter.
--
-- `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce.
UPDATE receipts
SET outbox_id = o.id
FROM json_each(:changes) j
JOIN outbox o ON o.id = j.value ->> 'id'
WHERE receipts.outbox_id IS NULL
  AND receipts.message_id = j.value ->> 'message_id'
  AND o.provider_message_id = receipts.message_id
  AND o.provider = receipts.provider
