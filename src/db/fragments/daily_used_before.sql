-- Expression: how much of its daily quota (`per_day`) the app had used just before the mail `o` was counted on :day. It
-- is NULL if the mail has not been counted on that day.
--
-- `outbox_daily_counts` has a row of the kind 'mail' for each counted mail, with the mail's id as its `name`.
(SELECT used FROM outbox_daily_counts WHERE kind = 'mail' AND day = :day AND name = o.id)
