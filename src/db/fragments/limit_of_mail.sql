-- Expression: the position in :limits of the daily quota (`per_day`) that applies to the mail `o`, or NULL. The quota
-- is found by the app's name, or else by a token that the app had when it recorded the mail.
coalesce(
  (SELECT one.key FROM json_each(:limits) one, json_each(one.value, '$.names') own WHERE own.value = o.app),
  (
    SELECT one.key
    FROM json_each(:limits) one, json_each(one.value, '$.names') own, json_each(o.app_tokens) token
    WHERE own.value = token.value
  )
)
