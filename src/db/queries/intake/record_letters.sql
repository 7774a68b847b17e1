-- Letters of rows that were new; a known fact's letter finds no row of its id.
INSERT INTO letters (outbox_id, body)
SELECT o.id, j.value ->> 'letter'
FROM json_each(:letters) j JOIN outbox o ON o.id = j.value ->> 'id'
WHERE true
ON CONFLICT (outbox_id) DO NOTHING
