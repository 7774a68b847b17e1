-- Returns whether the mail :id came through the Resend-compatible API. There is no row unless the mail belongs to the
-- calling app. :names lists all names under which that app's mails may be recorded.
SELECT via_emails
FROM outbox
WHERE id = :id AND app IN (SELECT value FROM json_each(:names))
