-- Runs after a request was refused for reusing a deduplication key for a different mail. Returns the positions of the
-- offending items, for the error response. Each item of the JSON list :intents is one `requested` mail. `existing` is
-- the stored mail with the same key. Without one, `contradicts` says whether an earlier item has that key, and differs.
--
-- - {mail_by_key} is the id of the stored mail with the same deduplication key as `requested`, or NULL.
-- - {mail_by_shared_key} finds the mail for `requested` by the hash that its key had while the app shared keys with
--   other apps.
-- - {fingerprint_differs} is true if `requested` and `existing` differ in recipient, content, attachments or sending
--   window.
SELECT requested.key AS position, existing.recipient_hash, existing.cause, EXISTS ({later_changes}) AS is_overtaken
FROM json_each(:intents) requested
LEFT JOIN outbox existing ON existing.id = coalesce({mail_by_key}, {mail_by_shared_key})
WHERE iif(existing.id IS NULL, requested.value ->> 'contradicts', {fingerprint_differs})
