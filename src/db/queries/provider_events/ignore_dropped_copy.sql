-- Keeps a mail that was sent twice from counting as failed when a provider drops only one copy.
--
-- Example: a call to provider A times out, so the mail is sent again through B, which accepts it. A then reports
-- 'failed'. The type (`news`) of that report is rewritten as a harmless 'sent', and the report is dated back so that
-- every other one takes precedence.
UPDATE receipts
SET news = 'sent', at = (SELECT created_at FROM outbox WHERE id = receipts.outbox_id)
-- Only new reports, which this transaction is processing.
WHERE outbox_id IS NOT NULL
  AND processed_at IS NULL
  AND news IN ('failed', 'suppressed')
  AND EXISTS (
    SELECT 1
    FROM outbox o
    WHERE o.id = receipts.outbox_id
      -- The mail was sent twice on purpose (the setting `at_least_once`).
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
