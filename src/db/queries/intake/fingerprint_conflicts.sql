-- Runs after a request was refused for reusing a deduplication key for a different mail. Returns the positions of the
-- offending items, for the error response. Each item `j` of the JSON list :intents is one requested mail. `before` is
-- the stored mail with the same key.
--
-- - {known_mail} is the id of the stored mail with the same deduplication key as `j`, or NULL.
-- - {shared_mail} finds the mail for `j` by the hash that its key had while the app shared keys with other apps.
-- - {other_fingerprint} is true if `j` and `before` differ in recipient, content, attachments or sending window.
SELECT j.key AS position
FROM json_each(:intents) j
CROSS JOIN outbox before ON before.id = coalesce({known_mail}, {shared_mail})
WHERE {other_fingerprint}
