-- Returns a row if the day is due for reconciliation. A day before the first mail is not.
SELECT 1 AS due
FROM (SELECT created_at FROM outbox WHERE seq > 0 ORDER BY seq LIMIT 1) AS page
WHERE created_at < :end AND NOT EXISTS (SELECT 1 FROM reconciliations WHERE day >= :day)
