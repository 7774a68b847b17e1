-- Frees space in the database by deleting the provider events of the oldest finished mails before their retention
-- period is over. A provider event stays if it is unprocessed, or if an event for the app still refers to it.
--
-- `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce.
DELETE FROM receipts
WHERE
  -- {mails_to_prune} lists the ids of the oldest such mails that are not pruned yet, up to :rows_max.
  outbox_id IN {mails_to_prune}
  AND processed_at IS NOT NULL
  AND NOT EXISTS (
    SELECT 1
    FROM events e
    WHERE e.outbox_id = receipts.outbox_id AND e.receipt_id = receipts.event_id
  )
