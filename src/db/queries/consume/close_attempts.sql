-- Stores the outcomes of attempts, even if the claim on their mails has been lost. This statement runs when the
-- consumer records its results: :changes has an item `c` for each mail concerned. The provider's `reply` may quote the
-- mail, so it is stored only while the content exists.
--
-- `letters` holds each mail's content.
UPDATE attempts
SET
  closed_at = :now, outcome = c.value ->> 'outcome', http_status = c.value ->> 'http_status',
  error = c.value ->> 'error', provider_message_id = c.value ->> 'message_id',
  reply = iif(
    c.value ->> 'reply' IS NOT NULL AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = attempts.outbox_id),
    c.value ->> 'reply', NULL
  )
FROM json_each(:changes) c
WHERE attempts.id = c.value ->> 'attempt' AND attempts.closed_at IS NULL
