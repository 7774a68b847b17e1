-- Closes letters that cannot become mails, each with its code.
UPDATE letterbox
SET closed_at = :now, refused = r.value ->> 'code'
FROM json_each(:refused) r
WHERE letterbox.id = r.value ->> 'letter' AND letterbox.outbox_id IS NULL
