-- A JSON list of the hashes of those whom max_per_recipient leaves out of the mail `o`, or NULL.
iif(o.left_out IS NULL, NULL, (SELECT json_group_array(over_limit.recipient_hash)
    FROM outbox_recipient_counts over_limit WHERE over_limit.outbox_id = o.id AND over_limit.stopped_at IS NOT NULL))
