-- Condition: the provider event `r`, such as a bounce, affects the delivery state of its mail `o`. Normally it does,
-- unless its message id differs from the one stored with the mail.
--
-- The exception is a mail that was deliberately sent twice, because the first outcome was unknown
-- (`first_copy_provider` is then set). Each copy has a message id, but only one is stored. If one copy fails and the
-- other is delivered, the mail must count as delivered.
--
-- `receipts` holds the events that providers report, and `news` is their type, such as 'bounced'.
iif(
  o.first_copy_provider IS NOT NULL AND r.news IN ('failed', 'suppressed'),
  -- The failure of either copy counts only until the other copy is delivered.
  NOT EXISTS (
    SELECT 1
    FROM receipts other
    WHERE other.outbox_id = o.id AND other.news = 'delivered' AND other.message_id <> r.message_id
  ),
  -- The normal case: the event has the stored message id, or none.
  coalesce(r.message_id, o.provider_message_id) = o.provider_message_id
  -- For the copy whose id is not stored, only final outcomes count. 'permanent' is the `detail` of a hard bounce.
  OR (
    o.first_copy_provider IS NOT NULL
    AND coalesce(r.detail, r.news) IN ('delivered', 'opened', 'clicked', 'complained', 'permanent')
  )
)
