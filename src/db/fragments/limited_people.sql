-- Expression: a JSON list of the address hashes that were dropped from the mail `o` because they have had too many
-- mails (the setting `max_per_recipient`). `stopped_at` marks those recipients.
--
-- It is NULL if no recipient was dropped for any reason, which is when `left_out` is NULL.
iif(
  o.left_out IS NULL, NULL,
  (
    SELECT json_group_array(over_limit.recipient_hash)
    FROM outbox_recipient_counts over_limit
    WHERE over_limit.outbox_id = o.id AND over_limit.stopped_at IS NOT NULL
  )
)
