-- Condition: the receipt `r` counts for the delivery of its mail `o`. Of a mail that was sent twice on purpose, the
-- copy whose id is not in the row counts with what is final for the recipient.
(coalesce(r.message_id, o.provider_message_id) = o.provider_message_id OR (o.first_copy_provider IS NOT NULL
    AND coalesce(r.detail, r.news) IN ('delivered', 'opened', 'clicked', 'complained', 'permanent')))
