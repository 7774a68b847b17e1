-- Logs the event 'duplicate_seen', once, if the provider returned a second message id for a mail that is already sent,
-- because the recipient may then get it twice. The mail does not change. :changes lists the mails that the provider has
-- just accepted.
INSERT INTO events (outbox_id, from_status, to_status, cause, at)
SELECT o.id, o.status, o.status, 'duplicate_seen', :now
FROM json_each(:changes) c
JOIN outbox o ON o.id = c.value ->> 'id'
WHERE o.provider_message_id <> c.value ->> 'message_id'
  -- `first_copy_provider` is set if the mail was sent twice on purpose, so that two ids are expected.
  AND o.first_copy_provider IS NULL
  AND NOT EXISTS (SELECT 1 FROM events e WHERE e.outbox_id = o.id AND e.cause = 'duplicate_seen')
