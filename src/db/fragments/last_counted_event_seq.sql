-- Expression: the `seq` of the last row of `events` that has been added to the delivery statistics in `outbox_rates`.
coalesce((SELECT counted FROM outbox_rates_position WHERE id = 1), 0)
