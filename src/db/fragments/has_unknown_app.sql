-- Condition: the stored mail `existing` may belong to the app that makes the current request, because nothing assigns
-- it to another app. A mail records its app in two ways: by the ids of the app's API tokens (`app_tokens`), and by name
-- (`app`). Here the ids are missing, and the name is not that of another app (`others` in the JSON object :owners).
--
-- Such a mail was stored without its tokens, was requested directly through the database, or came with an unnamed
-- token that has since been removed.
(existing.app_tokens IS NULL AND coalesce(existing.app, '') NOT IN (SELECT value FROM json_each(:owners, '$.others')))
