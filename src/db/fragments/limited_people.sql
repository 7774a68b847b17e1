-- Expression: a JSON list of the hashes of the recipients whom `max_per_recipient` excludes from the mail `o`. It is
-- NULL if the mail excludes nobody.
--
-- `left_out` lists the positions of the recipients who are excluded from the mail.
iif(
  o.left_out IS NULL, NULL,
  (
    SELECT json_group_array(over_limit.recipient_hash)
    FROM outbox_recipient_counts over_limit
    WHERE over_limit.outbox_id = o.id AND over_limit.stopped_at IS NOT NULL
  )
)
