-- Reads the mail :id for the Resend-compatible API (`/emails`). There is no row unless the mail came through that API
-- (`via_emails`), belongs to the app with these :names, and still has its content.
--
-- - {email} is the list of columns that this API shows, from `o` and `told`.
-- - {reported_mail_seq} picks `told`, the mail whose state is reported: `o`, or one that an operator sent in its place.
-- - `letters` holds each mail's content.
SELECT {email}, l.body AS content
FROM outbox o
CROSS JOIN outbox told ON told.seq = {reported_mail_seq}
CROSS JOIN letters l ON l.outbox_id = told.id
WHERE o.id = :id AND o.app IN (SELECT value FROM json_each(:names)) AND o.via_emails = 1
