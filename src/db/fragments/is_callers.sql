-- Condition: the recorded mail `before` belongs to the calling app. `own` in :owners lists the caller's names and token
-- ids. A match by token recognises an app that has been renamed.
(
  before.app IN (SELECT value FROM json_each(:owners, '$.own'))
  OR EXISTS (
    SELECT 1
    FROM json_each(before.app_tokens) token
    WHERE token.value IN (SELECT value FROM json_each(:owners, '$.own'))
  )
)
