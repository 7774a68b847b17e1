-- Condition: the mail `o` has a name that none of the :apps has any more, and the token of an app that is :kept_apart.
(o.app NOT IN (SELECT value FROM json_each(:apps)) AND EXISTS (SELECT 1 FROM json_each(o.app_tokens) token
      WHERE token.value IN (SELECT value FROM json_each(:kept_apart))))
