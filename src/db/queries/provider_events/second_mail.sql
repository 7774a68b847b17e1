-- Records once that an event carries a mail's id under another message id, which means that a second mail went out.
-- A mail that was sent twice on purpose may have one other id.
INSERT INTO events (outbox_id, from_status, to_status, cause, at)
SELECT DISTINCT o.id, o.status, o.status, 'duplicate_seen', :now
FROM receipts r JOIN outbox o ON o.id = r.outbox_id
WHERE r.outbox_id IS NOT NULL AND r.processed_at IS NULL AND o.provider_message_id <> r.message_id
  AND (o.first_copy_provider IS NULL OR EXISTS (SELECT 1 FROM receipts third
    WHERE third.outbox_id = o.id AND third.message_id NOT IN (r.message_id, o.provider_message_id)))
  AND NOT EXISTS (SELECT 1 FROM events e WHERE e.outbox_id = o.id AND e.cause = 'duplicate_seen')
