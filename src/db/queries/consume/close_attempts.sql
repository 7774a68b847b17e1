-- Stores the outcomes of attempts after a Worker has called the provider, even if its lock on the mails has expired
-- meanwhile. Each item `c` of :changes is the result for one mail.
UPDATE attempts
SET
  closed_at = :now, outcome = c.value ->> 'outcome', http_status = c.value ->> 'http_status',
  error = c.value ->> 'error', provider_message_id = c.value ->> 'message_id', fault = c.value ->> 'fault',
  -- The provider's reply may quote the mail, so it is not stored if the mail's content (in `letters`) has been erased.
  reply = iif(
    c.value ->> 'reply' IS NOT NULL AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = attempts.outbox_id),
    c.value ->> 'reply', NULL
  )
FROM json_each(:changes) c
WHERE attempts.id = c.value ->> 'attempt' AND attempts.closed_at IS NULL
