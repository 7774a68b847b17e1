-- Returns whether the mail :id came through the Resend-compatible API. There is no row unless it belongs to the app
-- with these :names.
SELECT via_emails
FROM outbox
WHERE id = :id AND app IN (SELECT value FROM json_each(:names))
