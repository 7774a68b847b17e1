-- End of a query in alarms.sql: the one of an alarm's `causes` that its post advises on. Among equals that is the
-- newest, since the earlier ones have had their posts.
FROM causes WHERE +code = alarms.code ORDER BY is_for_reputation, place, created_at DESC LIMIT 1
