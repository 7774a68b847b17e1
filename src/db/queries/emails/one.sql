-- Reads the mail :id for the Resend-compatible API (`/emails`). There is no row unless the mail came through that API
-- (`via_emails`), belongs to the app with these :names, and still has its content.
--
-- - {email} is the list of columns that this API shows, from `o` and `reported`.
-- - {reported_mail_seq} picks the mail whose state is reported: `o`, or one that an operator sent in its place.
-- - `letters` holds each mail's content.
SELECT {email}, l.body AS content
FROM outbox o
CROSS JOIN outbox reported ON reported.seq = {reported_mail_seq}
CROSS JOIN letters l ON l.outbox_id = reported.id
WHERE o.id = :id AND o.app IN (SELECT value FROM json_each(:names)) AND o.via_emails = 1
