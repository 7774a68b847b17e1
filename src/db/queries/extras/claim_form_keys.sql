-- Gives the caller its keys for the mails of a known form, whichever app or page sent that form first.
INSERT INTO intent_keys (key, secret_id, outbox_id)
SELECT j.value ->> 'key', j.value ->> 'secret_id', known.outbox_id
FROM json_each(:mails) j, json_each(j.value, '$.anybodys') k CROSS JOIN intent_keys known ON known.key = k.value
WHERE EXISTS (SELECT 1 FROM form_submissions WHERE id = :id)
ON CONFLICT (key) DO NOTHING
