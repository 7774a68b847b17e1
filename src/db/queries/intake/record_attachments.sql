-- Stores the attachments of the mails that this transaction has just inserted. A duplicate mail was not inserted into
-- `outbox`, so the join drops its attachments.
--
-- Each item `j` of :attachments has the mail's `id` and the attachment as JSON (`text`). If the bytes are kept in the
-- file store, `object` is their key there.
--
-- - A `text` too long for the JSON list is left out of it, and passed as :long_text.
-- - `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO attachments (outbox_id, position, body, object)
SELECT o.id, j.value ->> 'position', coalesce(j.value ->> 'text', :long_text), j.value ->> 'object'
FROM json_each(:attachments) j
JOIN outbox o ON o.id = j.value ->> 'id'
WHERE true
ON CONFLICT (outbox_id, position) DO NOTHING
