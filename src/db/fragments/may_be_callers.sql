-- Condition: the recorded mail `before` may belong to the calling app, because nothing assigns it to another app
-- (`others` in :owners). It may come from an earlier release, from the letterbox, or from an unnamed token that has
-- been removed.
(before.app_tokens IS NULL AND coalesce(before.app, '') NOT IN (SELECT value FROM json_each(:owners, '$.others')))
