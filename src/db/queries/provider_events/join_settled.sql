-- Links waiting receipts to the mails whose message ids this transaction has written, whichever account they came
-- under.
UPDATE receipts
SET outbox_id = o.id
FROM json_each(:changes) j JOIN outbox o ON o.id = j.value ->> 'id'
WHERE receipts.outbox_id IS NULL AND receipts.message_id = j.value ->> 'message_id'
  AND o.provider_message_id = receipts.message_id AND o.provider = receipts.provider
