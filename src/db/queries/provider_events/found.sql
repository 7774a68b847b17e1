-- Marks mails whose outcome was unknown as `sent`, after a query to the provider (a look-up) has found them. Each item
-- of :findings has a mail's `id` and, if it was found, the provider's `message_id`. OR IGNORE skips a mail whose
-- message id belongs to another mail.
UPDATE OR IGNORE outbox
SET
  status = 'sent', cause = 'look_up_found', provider_message_id = j.value ->> 'message_id',
  -- {look_up_provider} is the name of the provider to query about the mail `o`.
  provider = (SELECT {look_up_provider} FROM outbox o WHERE o.id = outbox.id),
  settled_at = coalesce(settled_at, :now),
  last_error = NULL, updated_at = :now
FROM json_each(:findings) j
WHERE outbox.id = j.value ->> 'id'
  AND j.value ->> 'message_id' IS NOT NULL
  -- The mail is 'failed' if an operator has meanwhile declared it not sent. The provider's record overrules that.
  AND outbox.status IN ('unknown', 'failed')
  AND outbox.provider_message_id IS NULL
