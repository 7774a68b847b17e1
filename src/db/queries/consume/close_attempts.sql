-- Closes attempts by their own id, whoever holds the mail by now.
UPDATE attempts SET
  closed_at = :now, outcome = c.value ->> 'outcome', http_status = c.value ->> 'http_status',
  error = c.value ->> 'error',
  provider_message_id = c.value ->> 'message_id'
FROM json_each(:changes) c
WHERE attempts.id = c.value ->> 'attempt' AND attempts.closed_at IS NULL
