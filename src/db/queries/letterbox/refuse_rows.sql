-- Closes the letterbox rows that cannot become mails. :refused has each row's id (`letter`) and error code. A trigger
-- then quarantines the row. The letterbox is a table into which apps write intents (requests for a mail) in their own
-- transactions.
UPDATE letterbox
SET closed_at = :now, refused = r.value ->> 'code'
FROM json_each(:refused) r
WHERE letterbox.id = r.value ->> 'letter' AND letterbox.outbox_id IS NULL
