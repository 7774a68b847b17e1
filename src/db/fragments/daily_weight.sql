-- Expression: the most that the mail `o` can still use of its app's daily quota on :day. That is its number of
-- recipients, or 0 if it is counted already. A mail with one recipient has no row in `outbox_recipients`.
--
-- {daily_used_before} is the app's usage before `o` was charged today, or NULL if it has not been charged.
iif({daily_used_before} IS NULL, max(1, (SELECT count(*) FROM outbox_recipients WHERE outbox_id = o.id)), 0)
