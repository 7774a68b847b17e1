-- Condition: the mail `o` was recorded under a former name of an app in :kept_apart. Its app name is not among the
-- current names (:apps), but its token matches. An app that is "kept apart" shares neither keys nor events with other
-- apps.
(
  o.app NOT IN (SELECT value FROM json_each(:apps))
  AND EXISTS (
    SELECT 1
    FROM json_each(o.app_tokens) token
    WHERE token.value IN (SELECT value FROM json_each(:kept_apart))
  )
)
