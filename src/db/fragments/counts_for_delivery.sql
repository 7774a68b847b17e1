-- Condition: the provider event `r`, such as a bounce, affects the delivery state of its mail `o`. `r` is a row of
-- `receipts`, and `news` is its type.
--
-- Normally an event counts unless its message id differs from the one stored with the mail. But a mail whose outcome
-- was unknown may be sent twice on purpose, which sets `first_copy_provider`. It then has two message ids, of which
-- only one is stored. If one copy fails and the other is delivered, the mail must count as delivered.
iif(
  o.first_copy_provider IS NOT NULL AND r.news IN ('failed', 'suppressed'),
  -- Then: the provider dropped one of two copies. That counts only until the other copy is delivered.
  NOT EXISTS (
    SELECT 1
    FROM receipts other
    WHERE other.outbox_id = o.id AND other.news = 'delivered' AND other.message_id <> r.message_id
  ),
  -- Else: the event counts if it has the stored message id, or none.
  coalesce(r.message_id, o.provider_message_id) = o.provider_message_id
  -- An event about the other copy counts too, if it shows that the mail arrived or had a 'permanent' bounce.
  OR (
    o.first_copy_provider IS NOT NULL
    AND coalesce(r.detail, r.news) IN ('delivered', 'opened', 'clicked', 'complained', 'permanent')
  )
)
