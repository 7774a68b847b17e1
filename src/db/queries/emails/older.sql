-- Lists a page of an app's mails for the Resend-compatible API (`/emails`): those before the mail :id, or the latest if
-- :id is NULL, the newest first, without HTML and text.
--
-- 9223372036854775807, the largest integer, stands for "no end".
--
-- {listed_emails} is a SELECT ... WHERE of the mails `o` that this API lists for :app.
{listed_emails}
  AND o.seq < iif(:id IS NULL, 9223372036854775807, (SELECT seq FROM outbox WHERE id = :id AND app = :app))
ORDER BY o.seq DESC
LIMIT :rows_max
