-- Lists the alarms among :codes that have ended since :kept_since, the newest first.
SELECT * FROM outbox_ended_alarms
WHERE until >= :kept_since AND instr(:codes, json_quote(code)) ORDER BY until DESC LIMIT :rows_max
