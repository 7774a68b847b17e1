-- Reads a mail with its content for an operator. log_reveal.sql logs the access in the same transaction.
--
-- - `letters` holds each mail's content.
-- - {stored_mail} is the columns needed to display the mail `o`, such as its id and template.
SELECT {stored_mail}, l.body AS content
FROM outbox o
JOIN letters l ON l.outbox_id = o.id
WHERE o.id = :id
