-- An app can request a mail by inserting a row into the table `letterbox`, within its own transaction. This statement
-- closes the rows that cannot become mails. Each item `r` of :refused has a row's id (`letterbox_row`) and an error
-- `code`. A trigger then lists the row for an operator to review.
UPDATE letterbox
SET closed_at = :now, refused = r.value ->> 'code'
FROM json_each(:refused) r
WHERE letterbox.id = r.value ->> 'letterbox_row' AND letterbox.outbox_id IS NULL
