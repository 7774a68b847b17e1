-- Marks :mails as charged to their app's daily quota, just before the provider is called, so that a retry on the same
-- :day is not charged again. `used_before` is how much of the quota was used before the mail. The join drops mails for
-- which no attempt was recorded.
INSERT OR IGNORE INTO outbox_daily_counts (kind, day, name, used)
SELECT 'mail', :day, a.outbox_id, m.value ->> 'used_before'
FROM json_each(:mails) m
CROSS JOIN attempts a ON a.id = m.value ->> 'attempt'
