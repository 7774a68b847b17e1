-- Keeps a mail that was sent twice from counting as failed when a provider drops only one copy.
--
-- Example: a call to provider A times out, so the mail is sent again through B, which accepts it. A then reports
-- 'failed'. That event is rewritten as a harmless 'sent', and dated back so that every other event takes precedence.
--
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce. `news` is their type.
-- - An event with a mail (`outbox_id`) but no `processed_at` is new: this transaction is processing it.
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
        -- The mail's current request was accepted under another message id.
        EXISTS (
          SELECT 1
          FROM attempts a
          WHERE a.outbox_id = o.id AND a.request_id = o.request_id AND a.provider_message_id <> receipts.message_id
        )
        -- Or the copy with another message id was delivered.
        OR EXISTS (
          SELECT 1
          FROM receipts other
          WHERE other.outbox_id = o.id AND other.news = 'delivered' AND other.message_id <> receipts.message_id
        )
      )
  )
