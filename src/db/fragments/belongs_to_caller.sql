-- Condition: the stored mail `existing` belongs to the app that makes the current request.
--
-- `own` in the JSON object :owners lists that app's name and the ids of its API tokens. A mail stores the name (`app`)
-- and token ids (`app_tokens`) that its app had at the time, so a renamed app is still recognised by a token.
(
  existing.app IN (SELECT value FROM json_each(:owners, '$.own'))
  OR EXISTS (
    SELECT 1
    FROM json_each(existing.app_tokens) token
    WHERE token.value IN (SELECT value FROM json_each(:owners, '$.own'))
  )
)
