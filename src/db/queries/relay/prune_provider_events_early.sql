-- Frees space in the database by deleting the provider events of the oldest finished mails before their retention
-- period is over. A provider event stays if it is unprocessed, or if an event for the app still refers to it.
--
-- `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce.
DELETE FROM receipts
WHERE
  outbox_id IN (
    SELECT id
    FROM outbox
    -- `settled_at` is when a mail finished, and `pruned_at` is set once its content has been deleted.
    WHERE settled_at <= :settled_until AND pruned_at IS NULL
    ORDER BY settled_at
    LIMIT :rows_max
  )
  AND processed_at IS NOT NULL
  AND NOT EXISTS (
    SELECT 1
    FROM events e
    WHERE e.outbox_id = receipts.outbox_id AND e.receipt_id = receipts.event_id
  )
