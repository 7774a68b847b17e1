-- Query: those of :providers that have reported a delivery.
SELECT key AS provider FROM json_each((SELECT last_delivered FROM relay_health WHERE id = 1))
WHERE key IN (SELECT value FROM json_each(:providers))
