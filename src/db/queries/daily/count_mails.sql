-- Notes that the mails whose attempts were opened are counted.
INSERT OR IGNORE INTO outbox_daily_counts (kind, day, name, used)
SELECT 'mail', :day, a.outbox_id, m.value ->> 'used_before'
FROM json_each(:mails) m CROSS JOIN attempts a ON a.id = m.value ->> 'attempt'
