-- Stores, in the table `letters`, the content of the mails that this transaction has just inserted. Each item `j` of
-- :letters has a mail's `id` and its content (`text`). A duplicate mail was not inserted into `outbox`, so the join
-- drops it.
--
-- - A `text` too long for the JSON list is left out of it, and passed as :long_text.
-- - `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO letters (outbox_id, body)
SELECT o.id, coalesce(j.value ->> 'text', :long_text)
FROM json_each(:letters) j
JOIN outbox o ON o.id = j.value ->> 'id'
WHERE true
ON CONFLICT (outbox_id) DO NOTHING
