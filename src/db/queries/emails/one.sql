-- A mail that this app sent through Resend's API, as long as its letter is kept.
SELECT {email}, l.body AS content
FROM outbox o CROSS JOIN outbox told ON told.seq = {in_its_place} CROSS JOIN letters l ON l.outbox_id = told.id
WHERE o.id = :id AND o.app IN (SELECT value FROM json_each(:names)) AND o.via_emails = 1
