-- Lists the alarms that have ended since :kept_since, the newest first.
SELECT * FROM outbox_ended_alarms WHERE until >= :kept_since ORDER BY until DESC LIMIT :rows_max
