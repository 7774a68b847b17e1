-- Runs after a request was refused for reusing a deduplication key for a different mail. Returns the positions of the
-- offending items, for the error response. Each item `j` of the JSON list :intents is one requested mail. `existing` is
-- the stored mail with the same key.
--
-- - {mail_by_key} is the id of the stored mail with the same deduplication key as `j`, or NULL.
-- - {mail_by_shared_key} finds the mail for `j` by the hash that its key had while the app shared keys with other apps.
-- - {fingerprint_differs} is true if `j` and `existing` differ in recipient, content, attachments or sending window.
SELECT j.key AS position
FROM json_each(:intents) j
CROSS JOIN outbox existing ON existing.id = coalesce({mail_by_key}, {mail_by_shared_key})
WHERE {fingerprint_differs}
