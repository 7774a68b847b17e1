-- Whether the mail came through Resend's API. There is no row unless it was recorded under one of :names.
SELECT via_emails FROM outbox WHERE id = :id AND app IN (SELECT value FROM json_each(:names))
