-- Closes attempts by their own id, whoever holds the mail by now. A reply is kept only as long as the mail's letter.
UPDATE attempts SET
  closed_at = :now, outcome = c.value ->> 'outcome', http_status = c.value ->> 'http_status',
  error = c.value ->> 'error', provider_message_id = c.value ->> 'message_id',
  reply = iif(c.value ->> 'reply' IS NOT NULL AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = attempts.outbox_id),
    c.value ->> 'reply', NULL)
FROM json_each(:changes) c
WHERE attempts.id = c.value ->> 'attempt' AND attempts.closed_at IS NULL
