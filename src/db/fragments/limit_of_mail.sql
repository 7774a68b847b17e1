-- Expression: the index in the JSON array :limits of the daily quota that applies to the mail `o`, or NULL. Each item
-- (`one`) is an app's quota, and its `names` (`own`) are the app's name and the ids of its API tokens.
coalesce(
  (SELECT one.key FROM json_each(:limits) one, json_each(one.value, '$.names') own WHERE own.value = o.app),
  (
    -- If the app has been renamed, match a token that it had when it submitted the mail.
    SELECT one.key
    FROM json_each(:limits) one, json_each(one.value, '$.names') own, json_each(o.app_tokens) token
    WHERE own.value = token.value
  )
)
