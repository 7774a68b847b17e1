-- unknown, failed -> sent: a look-up has proved acceptance. The mail is failed only if an operator has ruled out its
-- ambiguous attempts meanwhile. OR IGNORE skips a mail whose message id belongs to another mail.
UPDATE OR IGNORE outbox
SET status = 'sent', cause = 'look_up_found', provider_message_id = j.value ->> 'message_id',
  provider = (SELECT {asked_provider} FROM outbox o WHERE o.id = outbox.id),
  settled_at = coalesce(settled_at, :now), last_error = NULL, updated_at = :now
FROM json_each(:findings) j
WHERE outbox.id = j.value ->> 'id' AND j.value ->> 'message_id' IS NOT NULL AND outbox.status IN ('unknown', 'failed')
  AND outbox.provider_message_id IS NULL
