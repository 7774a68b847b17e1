-- Lists a page of an app's mails for the Resend-compatible API (`/emails`): those after the mail :id, the oldest first,
-- without HTML and text. Only mails that came through that API (`via_emails`) and whose content has not been deleted
-- (`pruned_at`) are listed.
--
-- - {email} is the list of columns that this API shows, from `o` and `reported`.
-- - {reported_mail_seq} picks `reported`, the mail whose state is reported: `o`, or one that an operator sent in its
--   place.
-- - `letters` holds each mail's content.
SELECT {email}, iif(json_valid(l.body), json_remove(l.body, '$.content.html', '$.content.text'), '') AS content
FROM outbox o
CROSS JOIN outbox reported ON reported.seq = {reported_mail_seq}
CROSS JOIN letters l ON l.outbox_id = reported.id
WHERE o.app = :app
  AND o.via_emails = 1
  AND o.pruned_at IS NULL
  AND o.seq > (SELECT seq FROM outbox WHERE id = :id AND app = :app)
ORDER BY o.seq
LIMIT :rows_max
