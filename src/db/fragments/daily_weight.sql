-- The most that the mail `o` can still add to the count of the :day.
iif({daily_place} IS NULL, max(1, (SELECT count(*) FROM outbox_recipients WHERE outbox_id = o.id)), 0)
