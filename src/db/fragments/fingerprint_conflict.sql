-- Condition: the requested mail `j` reuses a deduplication key for a different mail. For example, the key `order-7` was
-- first used for a mail to Ann, and now comes with a mail to Bob.
--
-- If no stored mail (`before`) has the key, `contradicts` decides. Rust sets it if an earlier item of the same request
-- has that key and differs from `j`.
--
-- - {other_fingerprint} is true if `j` and `before` differ in recipient, content, attachments or sending window.
-- - {known_mail} is the id of the stored mail with the same deduplication key as `j`, or NULL.
coalesce((SELECT {other_fingerprint} FROM outbox before WHERE before.id = {known_mail}), j.value ->> 'contradicts')
