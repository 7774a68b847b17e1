-- Condition: the `requested` mail reuses a deduplication key for a different mail. For example, the key `order-7` was
-- first used for a mail to Ann, and now comes with a mail to Bob.
--
-- If no stored mail (`existing`) has the key, `contradicts` decides. Rust sets it if an earlier item of the same
-- request has that key and differs from `requested`.
--
-- - {fingerprint_differs} is true if `requested` and `existing` differ in recipient, content, attachments or sending
--   window.
-- - {mail_by_key} is the id of the stored mail with the same deduplication key as `requested`, or NULL.
coalesce(
  (SELECT {fingerprint_differs} FROM outbox existing WHERE existing.id = {mail_by_key}),
  requested.value ->> 'contradicts'
)
