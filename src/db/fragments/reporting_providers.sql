-- Query: those of :providers that have reported a delivery.
SELECT value AS provider FROM json_each(:providers) CROSS JOIN relay_health
WHERE relay_health.id = 1 AND last_delivered ->> value IS NOT NULL
