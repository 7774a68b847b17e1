-- Keeps a mail that was sent twice from counting as failed because a provider dropped one copy, if the other copy was
-- accepted in its place or was delivered. The failure event is rewritten as a plain 'sent', dated before all other
-- events.
--
-- - `receipts` holds the provider events.
-- - `news` is the event type.
-- - A linked event without `processed_at` is one that this transaction is processing.
-- - `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
UPDATE receipts
SET news = 'sent', at = (SELECT created_at FROM outbox WHERE id = receipts.outbox_id)
WHERE outbox_id IS NOT NULL
  AND processed_at IS NULL
  AND news IN ('failed', 'suppressed')
  AND EXISTS (
    SELECT 1
    FROM outbox o
    WHERE o.id = receipts.outbox_id
      AND o.first_copy_provider IS NOT NULL
      AND (
        EXISTS (
          SELECT 1
          FROM attempts a
          WHERE a.outbox_id = o.id AND a.request_id = o.request_id AND a.provider_message_id <> receipts.message_id
        )
        OR EXISTS (
          SELECT 1
          FROM receipts other
          WHERE other.outbox_id = o.id AND other.news = 'delivered' AND other.message_id <> receipts.message_id
        )
      )
  )
