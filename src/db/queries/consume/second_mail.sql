-- Records the event 'duplicate_seen', once, if the provider returned a second message id for a mail that is already
-- sent. The mail does not change. This statement runs when the consumer records its results: :changes lists the mails
-- that the provider accepted.
--
-- `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
INSERT INTO events (outbox_id, from_status, to_status, cause, at)
SELECT o.id, o.status, o.status, 'duplicate_seen', :now
FROM json_each(:changes) c
JOIN outbox o ON o.id = c.value ->> 'id'
WHERE o.provider_message_id <> c.value ->> 'message_id'
  AND o.first_copy_provider IS NULL
  AND NOT EXISTS (SELECT 1 FROM events e WHERE e.outbox_id = o.id AND e.cause = 'duplicate_seen')
