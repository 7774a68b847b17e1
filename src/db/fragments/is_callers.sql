-- Condition: the mail `before` is the caller's: its app has one of the caller's names in :owners, or had its token.
(before.app IN (SELECT value FROM json_each(:owners, '$.own'))
    OR EXISTS (SELECT 1 FROM json_each(before.app_tokens) token
      WHERE token.value IN (SELECT value FROM json_each(:owners, '$.own'))))
