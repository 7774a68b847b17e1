-- Expression: from whom the content of the mail `o` was hidden when it was stored: 'operators', 'everybody' or NULL.
--
-- A sensitive mail that is older than the column has a search text that begins with code point 30. Such a text is never
-- rebuilt, and stays as long as the content. Converting those mails would cost a written row each.
coalesce(o.hidden_from, iif(unicode(o.search_text) = 30, 'everybody', NULL))
