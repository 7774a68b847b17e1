-- Lists the alarms that stand and are among :codes. `Alarm` explains the columns.
SELECT code, figure, since, coalesce(began_at, since) AS began_at, reported_at, reported_size, post_state, causes, stops
FROM alarms
WHERE instr(:codes, json_quote(code))
ORDER BY since, code
LIMIT 100
