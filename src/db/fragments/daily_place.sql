-- How much its app had used before the mail `o` was counted on the :day; NULL if it was not.
(SELECT used FROM outbox_daily_counts WHERE kind = 'mail' AND day = :day AND name = o.id)
