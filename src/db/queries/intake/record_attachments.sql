-- Stores the attachments of new mails. Those of a duplicate find no row with their id, and are dropped.
INSERT INTO attachments (outbox_id, position, body, object)
SELECT o.id, j.value ->> 'position', coalesce(j.value ->> 'text', :long_text), j.value ->> 'object'
FROM json_each(:attachments) j JOIN outbox o ON o.id = j.value ->> 'id'
WHERE true
ON CONFLICT (outbox_id, position) DO NOTHING
