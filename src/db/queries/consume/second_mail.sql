-- Records once that the provider gave a second message id to a mail that is already sent. The mail does not change.
-- A mail that is sent twice on purpose has two. :changes lists accepted mails only.
INSERT INTO events (outbox_id, from_status, to_status, cause, at)
SELECT o.id, o.status, o.status, 'duplicate_seen', :now
FROM json_each(:changes) c JOIN outbox o ON o.id = c.value ->> 'id'
WHERE o.provider_message_id <> c.value ->> 'message_id' AND o.first_copy_provider IS NULL
  AND NOT EXISTS (SELECT 1 FROM events e WHERE e.outbox_id = o.id AND e.cause = 'duplicate_seen')
