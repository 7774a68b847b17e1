-- Condition: no :app is asked for, or the mail was recorded under one of its names, or while it had one of its tokens.
(:app IS NULL OR EXISTS (SELECT 1 FROM json_each(:app) own
      WHERE own.value = app OR instr(app_tokens, json_quote(own.value))))
