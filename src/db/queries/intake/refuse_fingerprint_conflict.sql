-- Refuses an app's request, before its mails are stored, if it reuses a deduplication key for a different mail. For
-- example, `order-7` was first used for a mail to Ann, and now comes with a mail to Bob. Each item `requested` of the
-- JSON list :intents is one requested mail.
--
-- - {mail_by_key} is the id of the stored mail with the same deduplication key as `requested`, or NULL.
-- - {fingerprint_differs} is true if `requested` and `existing` differ in recipient, content, attachments or sending
--   window.
-- - Any row inserted into `guards` violates a constraint, which aborts the transaction. The inserted word is only a
--   label.
INSERT INTO guards (broken)
SELECT 'fingerprint'
FROM json_each(:intents) requested
CROSS JOIN outbox existing ON existing.id = {mail_by_key}
WHERE {fingerprint_differs}
LIMIT 1
