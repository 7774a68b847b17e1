-- Records once that an event carries a mail's id under another message id, which means that a second mail went out.
INSERT INTO events (outbox_id, from_status, to_status, cause, at)
SELECT DISTINCT o.id, o.status, o.status, 'duplicate_seen', :now
FROM receipts r JOIN outbox o ON o.id = r.outbox_id
WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL AND o.provider_message_id <> r.message_id
  AND NOT EXISTS (SELECT 1 FROM events e WHERE e.outbox_id = o.id AND e.cause = 'duplicate_seen')
