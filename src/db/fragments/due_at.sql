-- Expression: the time for which the app has asked for the mail `o`.
max(o.created_at, coalesce(o.not_before, 0))
