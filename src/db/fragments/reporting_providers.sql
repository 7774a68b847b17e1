-- Query: those of :providers that have reported a delivery, and when each accepted the newest such mail.
SELECT key AS provider, value AS delivered_until FROM relay_health CROSS JOIN json_each(last_delivered)
WHERE relay_health.id = 1 AND key IN (SELECT value FROM json_each(:providers))
