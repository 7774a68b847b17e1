-- Condition: the provider event `r`, such as a bounce, affects the delivery state of its mail `o`. `r` is a row of
-- `receipts`, and `news` is its type.
--
-- Normally an event counts unless its message id differs from the one stored with the mail. But a mail whose outcome
-- was unknown may be sent twice on purpose, which sets `first_copy_provider`. It then has two message ids, of which
-- only one is stored. If one copy fails and the other is delivered, the mail must count as delivered.
CASE
  -- The provider dropped one of two copies. That counts only until the other copy is delivered.
  WHEN o.first_copy_provider IS NOT NULL AND r.news IN ('failed', 'suppressed') THEN NOT EXISTS (
    SELECT 1
    FROM receipts other
    WHERE other.outbox_id = o.id AND other.news = 'delivered' AND other.message_id <> r.message_id
  )
  -- Either of two copies arrived (an open, click or complaint proves that too), or bounced for good. coalesce() gives
  -- a bounce's kind (`detail`), such as 'permanent', and the type of any other event.
  WHEN o.first_copy_provider IS NOT NULL
    AND coalesce(r.detail, r.news) IN ('delivered', 'opened', 'clicked', 'complained', 'permanent')
    THEN true
  -- A mail that was sent once, or any other event: it counts if it has the stored message id, or none.
  ELSE coalesce(r.message_id, o.provider_message_id) = o.provider_message_id
END
