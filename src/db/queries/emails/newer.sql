-- Lists a page of an app's mails for the Resend-compatible API (`/emails`): those after the mail :id, the oldest first,
-- without HTML and text.
--
-- {listed_emails} is a SELECT ... WHERE of the mails `o` that this API lists for :app.
{listed_emails}
  AND o.seq > (SELECT seq FROM outbox WHERE id = :id AND app = :app)
ORDER BY o.seq
LIMIT :rows_max
