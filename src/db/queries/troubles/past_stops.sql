-- Lists the stops of the alarms that have ended since :kept_since.
SELECT stops FROM outbox_ended_alarms WHERE until >= :kept_since AND stops IS NOT NULL ORDER BY until DESC LIMIT 50
