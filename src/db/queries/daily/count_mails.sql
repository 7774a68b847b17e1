-- Marks :mails, whose attempts were just opened, as counted towards their app's daily quota (`per_day`), so that a
-- retry on the same :day is not counted again.
INSERT OR IGNORE INTO outbox_daily_counts (kind, day, name, used)
SELECT 'mail', :day, a.outbox_id, m.value ->> 'used_before'
FROM json_each(:mails) m
CROSS JOIN attempts a ON a.id = m.value ->> 'attempt'
