-- Stores the content of newly recorded mails, listed in :letters. A duplicate intent got no row in `outbox`, so the
-- join drops it.
--
-- - `letters` holds each mail's content.
-- - A text too long for the JSON list is passed as :long_text.
-- - `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO letters (outbox_id, body)
SELECT o.id, coalesce(j.value ->> 'text', :long_text)
FROM json_each(:letters) j
JOIN outbox o ON o.id = j.value ->> 'id'
WHERE true
ON CONFLICT (outbox_id) DO NOTHING
