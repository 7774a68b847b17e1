-- Notes in a mail's history, once, that it went out twice ('duplicate_seen'). For example, the mail is stored with the
-- message id X, and the provider's report `r` about it has the id Y.
INSERT INTO events (outbox_id, from_status, to_status, cause, at)
SELECT DISTINCT o.id, o.status, o.status, 'duplicate_seen', :now
FROM receipts r
JOIN outbox o ON o.id = r.outbox_id
-- Only new reports, which this transaction is processing.
WHERE r.outbox_id IS NOT NULL
  AND r.processed_at IS NULL
  AND o.provider_message_id <> r.message_id
  AND (
    -- If the mail was sent twice on purpose, this column is set and two ids are expected, so only a third counts.
    o.first_copy_provider IS NULL
    OR EXISTS (
      SELECT 1
      FROM receipts third
      WHERE third.outbox_id = o.id AND third.message_id NOT IN (r.message_id, o.provider_message_id)
    )
  )
  AND NOT EXISTS (SELECT 1 FROM events e WHERE e.outbox_id = o.id AND e.cause = 'duplicate_seen')
