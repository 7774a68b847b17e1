-- Query: the mails `o` that the Resend-compatible API (`/emails`) lists for :app, without HTML and text. They came
-- through that API (`via_emails`), and their content (`letters`) has not been deleted (`pruned_at`).
--
-- {email} is the list of columns that this API shows. {reported_mail_seq} picks the mail whose state is reported: `o`,
-- or one that an operator sent in its place.
SELECT {email}, iif(json_valid(l.body), json_remove(l.body, '$.content.html', '$.content.text'), '') AS content
FROM outbox o
CROSS JOIN outbox reported ON reported.seq = {reported_mail_seq}
CROSS JOIN letters l ON l.outbox_id = reported.id
WHERE o.app = :app
  AND o.via_emails = 1
  AND o.pruned_at IS NULL
