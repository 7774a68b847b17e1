-- Deletes a request's idempotency keys if they have expired, before its mails are stored, so that they do not count as
-- duplicates. Only keys of the Resend-compatible API (`via_emails`) expire, after a day, as at Resend: :recorded_until
-- is a day ago.
--
-- Each item of the JSON list :intents is one `requested` mail. Its `keys` are the hashes of its key, and
-- `intent_keys` maps such hashes to mails.
DELETE FROM intent_keys
WHERE key IN (
  SELECT known.key
  FROM json_each(:intents) requested, json_each(requested.value, '$.keys') k
  JOIN intent_keys known ON known.key = k.value ->> 'key'
  JOIN outbox o ON o.id = known.outbox_id
  WHERE o.via_emails = 1 AND o.created_at <= :recorded_until
)
