-- Forgets keys of Resend's API whose mails were recorded a day ago or longer, so that they make new mails.
DELETE FROM intent_keys
WHERE key IN (SELECT known.key
  FROM json_each(:intents) j, json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key'
    JOIN outbox o ON o.id = known.outbox_id
  WHERE o.via_emails = 1 AND o.created_at <= :recorded_until)
