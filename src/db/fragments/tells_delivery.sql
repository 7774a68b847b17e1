-- Condition: the receipt `r` counts for the delivery of its mail `o`. Of a mail that was sent twice on purpose, the
-- copy whose id is not in the row counts with what is final for the recipient. That either copy was dropped counts
-- until the other is delivered.
iif(o.first_copy_provider IS NOT NULL AND r.news IN ('failed', 'suppressed'),
  NOT EXISTS (SELECT 1 FROM receipts other
    WHERE other.outbox_id = o.id AND other.news = 'delivered' AND other.message_id <> r.message_id),
  coalesce(r.message_id, o.provider_message_id) = o.provider_message_id OR (o.first_copy_provider IS NOT NULL
    AND coalesce(r.detail, r.news) IN ('delivered', 'opened', 'clicked', 'complained', 'permanent')))
