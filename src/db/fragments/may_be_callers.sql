-- Condition: nothing tells whose the mail `before` is. An earlier version, the letterbox, or a token without a name
-- that is gone may have recorded it.
(before.app_tokens IS NULL AND coalesce(before.app, '') NOT IN (SELECT value FROM json_each(:owners, '$.others')))
