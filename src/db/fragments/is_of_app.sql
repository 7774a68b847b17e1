-- Condition on a row of `outbox`: the mail passes an operator's filter by app. :app is a JSON list of the app's names
-- and token ids, or NULL for no filter. The column `app_tokens` lists the token ids of the mail's app, so the mail
-- still matches after the app is renamed.
(
  :app IS NULL
  OR EXISTS (
    SELECT 1
    FROM json_each(:app) app_name
    WHERE app_name.value = app OR instr(app_tokens, json_quote(app_name.value))
  )
)
