-- Deletes the expired idempotency keys of :intents before they are recorded, so that they create new mails. Only keys
-- of the Resend-compatible API (`via_emails`) expire, after a day, as at Resend.
DELETE FROM intent_keys
WHERE key IN (
  SELECT known.key
  FROM json_each(:intents) j, json_each(j.value, '$.keys') k
  JOIN intent_keys known ON known.key = k.value ->> 'key'
  JOIN outbox o ON o.id = known.outbox_id
  WHERE o.via_emails = 1 AND o.created_at <= :recorded_until
)
