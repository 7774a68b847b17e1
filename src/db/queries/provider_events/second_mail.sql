-- Records the event 'duplicate_seen', once, if a provider event has a different message id than its mail, which means
-- that the mail was sent twice. If that was intended, only a third id counts.
--
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce.
-- - An event with a mail (`outbox_id`) but no `processed_at` is new: this transaction is processing it.
-- - `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
INSERT INTO events (outbox_id, from_status, to_status, cause, at)
SELECT DISTINCT o.id, o.status, o.status, 'duplicate_seen', :now
FROM receipts r
JOIN outbox o ON o.id = r.outbox_id
WHERE r.outbox_id IS NOT NULL
  AND r.processed_at IS NULL
  AND o.provider_message_id <> r.message_id
  AND (
    o.first_copy_provider IS NULL
    OR EXISTS (
      SELECT 1
      FROM receipts third
      WHERE third.outbox_id = o.id AND third.message_id NOT IN (r.message_id, o.provider_message_id)
    )
  )
  AND NOT EXISTS (SELECT 1 FROM events e WHERE e.outbox_id = o.id AND e.cause = 'duplicate_seen')
