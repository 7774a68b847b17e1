-- Stores the letters of new mails. The letter of a duplicate finds no row with its id, and is dropped.
INSERT INTO letters (outbox_id, body)
SELECT o.id, coalesce(j.value ->> 'text', :long_text)
FROM json_each(:letters) j JOIN outbox o ON o.id = j.value ->> 'id'
WHERE true
ON CONFLICT (outbox_id) DO NOTHING
