-- Deletes the provider events of mails that are about to be pruned early, to free space in the database. A provider
-- event stays if an event for the app still refers to it.
--
-- `receipts` holds the provider events.
DELETE FROM receipts
WHERE
  outbox_id IN (
    SELECT id
    FROM outbox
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
