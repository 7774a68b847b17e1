-- Links provider events that arrived early to the mails in :changes, whose message ids this transaction has just
-- stored. The account under which an event arrived does not matter.
--
-- `receipts` holds the provider events.
UPDATE receipts
SET outbox_id = o.id
FROM json_each(:changes) j
JOIN outbox o ON o.id = j.value ->> 'id'
WHERE receipts.outbox_id IS NULL
  AND receipts.message_id = j.value ->> 'message_id'
  AND o.provider_message_id = receipts.message_id
  AND o.provider = receipts.provider
