-- Refuses an app's request, before its mails are stored, if it reuses a deduplication key for a different mail. For
-- example, `order-7` was first used for a mail to Ann, and now comes with a mail to Bob. Each item `j` of the JSON list
-- :intents is one requested mail.
--
-- - {known_mail} is the id of the stored mail with the same deduplication key as `j`, or NULL.
-- - {other_fingerprint} is true if `j` and `before` differ in recipient, content, attachments or sending window.
-- - Any row inserted into `guards` violates a constraint, which aborts the transaction. The inserted word is only a
--   label.
INSERT INTO guards (broken)
SELECT 'meaning'
FROM json_each(:intents) j
CROSS JOIN outbox before ON before.id = {known_mail}
WHERE {other_fingerprint}
LIMIT 1
