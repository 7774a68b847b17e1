-- Which of the :limits binds the mail `o`, by its position: that of its app's name, or else of a token that it had.
coalesce((SELECT one.key FROM json_each(:limits) one, json_each(one.value, '$.names') own WHERE own.value = o.app),
    (SELECT one.key FROM json_each(:limits) one, json_each(one.value, '$.names') own, json_each(o.app_tokens) token
      WHERE own.value = token.value))
