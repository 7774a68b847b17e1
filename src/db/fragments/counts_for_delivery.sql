-- Condition: the provider event `r` counts for the delivery state of its mail `o`. Normally it does unless it has a
-- different message id. A mail that was sent twice has two ids, of which its row stores one.
--
-- - `receipts` holds the provider events.
-- - `news` is the event type.
-- - `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
iif(
  o.first_copy_provider IS NOT NULL AND r.news IN ('failed', 'suppressed'),
  -- The failure of either copy counts only until the other copy is delivered.
  NOT EXISTS (
    SELECT 1
    FROM receipts other
    WHERE other.outbox_id = o.id AND other.news = 'delivered' AND other.message_id <> r.message_id
  ),
  coalesce(r.message_id, o.provider_message_id) = o.provider_message_id
  -- For the copy whose id is not stored, only events that are final for the recipient count.
  OR (
    o.first_copy_provider IS NOT NULL
    AND coalesce(r.detail, r.news) IN ('delivered', 'opened', 'clicked', 'complained', 'permanent')
  )
)
