-- Reads one mail of the app with these :names, as long as its content is kept. This statement serves the
-- Resend-compatible API (`/emails`).
--
-- - `letters` holds each mail's content.
-- - `told` is the mail whose state is reported: `o` itself, or a mail that an operator sent in its place.
SELECT {email}, l.body AS content
FROM outbox o
CROSS JOIN outbox told ON told.seq = {reported_mail_seq}
CROSS JOIN letters l ON l.outbox_id = told.id
WHERE o.id = :id AND o.app IN (SELECT value FROM json_each(:names)) AND o.via_emails = 1
