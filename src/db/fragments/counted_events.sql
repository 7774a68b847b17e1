-- The seq up to which the rows of `events` are in `outbox_rates`.
coalesce((SELECT counted FROM outbox_rates_position WHERE id = 1), 0)
