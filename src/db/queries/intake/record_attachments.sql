-- Stores the attachments of newly recorded mails. A duplicate intent got no row in `outbox`, so the join drops it.
-- `object` is the key of a file in the file store.
--
-- - A text too long for the JSON list is passed as :long_text.
-- - `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO attachments (outbox_id, position, body, object)
SELECT o.id, j.value ->> 'position', coalesce(j.value ->> 'text', :long_text), j.value ->> 'object'
FROM json_each(:attachments) j
JOIN outbox o ON o.id = j.value ->> 'id'
WHERE true
ON CONFLICT (outbox_id, position) DO NOTHING
