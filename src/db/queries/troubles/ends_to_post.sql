-- Lists as many of the ends among :codes that ALARM_URL has yet to accept as one message takes, the oldest first.
SELECT * FROM outbox_ended_alarms INDEXED BY outbox_ends_to_post
WHERE is_to_be_posted = 1 AND until > :posted_since AND instr(:codes, json_quote(code)) ORDER BY until LIMIT 4
