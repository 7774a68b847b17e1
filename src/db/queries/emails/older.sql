-- Lists an app's mails before the mail :id, or its latest if :id is NULL, the newest first, without HTML and text. This
-- statement serves the Resend-compatible API (`/emails`).
--
-- - `letters` holds each mail's content.
-- - `told` is the mail whose state is reported: `o` itself, or a mail that an operator sent in its place.
-- - 9223372036854775807, the largest integer, stands for "no end".
SELECT {email}, iif(json_valid(l.body), json_remove(l.body, '$.content.html', '$.content.text'), '') AS content
FROM outbox o
CROSS JOIN outbox told ON told.seq = {reported_mail_seq}
CROSS JOIN letters l ON l.outbox_id = told.id
WHERE o.app = :app
  AND o.via_emails = 1
  AND o.pruned_at IS NULL
  AND o.seq < iif(:id IS NULL, 9223372036854775807, (SELECT seq FROM outbox WHERE id = :id AND app = :app))
ORDER BY o.seq DESC
LIMIT :rows_max
