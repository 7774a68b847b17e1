-- Marks the mails that a look-up has found as `sent`. A look-up queries the provider about a mail whose outcome is
-- `unknown`. A mail is `failed` here if an operator has meanwhile declared it not sent. OR IGNORE skips a mail whose
-- message id belongs to another mail.
UPDATE OR IGNORE outbox
SET
  status = 'sent', cause = 'look_up_found', provider_message_id = j.value ->> 'message_id',
  provider = (SELECT {look_up_provider} FROM outbox o WHERE o.id = outbox.id),
  settled_at = coalesce(settled_at, :now),
  last_error = NULL, updated_at = :now
FROM json_each(:findings) j
WHERE outbox.id = j.value ->> 'id'
  AND j.value ->> 'message_id' IS NOT NULL
  AND outbox.status IN ('unknown', 'failed')
  AND outbox.provider_message_id IS NULL
