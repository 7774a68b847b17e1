-- Expression: the index in the JSON array :limits of the daily quota that applies to the mail `o`, or NULL. The `names`
-- of each quota are the app's name and the ids of its API tokens.
coalesce(
  (
    SELECT quota.key
    FROM json_each(:limits) quota, json_each(quota.value, '$.names') app_name
    WHERE app_name.value = o.app
  ),
  (
    -- If the app has been renamed, match a token that it had when it submitted the mail.
    SELECT quota.key
    FROM json_each(:limits) quota, json_each(quota.value, '$.names') app_name, json_each(o.app_tokens) token
    WHERE app_name.value = token.value
  )
)
