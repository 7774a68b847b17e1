-- Expression: how much of its daily quota (`per_day`) the app had used just before the mail `o` was counted on :day. It
-- is NULL if the mail has not been counted on that day.
(SELECT used FROM outbox_daily_counts WHERE kind = 'mail' AND day = :day AND name = o.id)
