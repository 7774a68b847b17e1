-- Counts the claimed mails of a scope. A claim expires soon, so claimed mails are among the first by relay_at.
SELECT count(*) AS under_way
FROM (SELECT status, family FROM outbox WHERE relay_at IS NOT NULL ORDER BY relay_at, seq LIMIT 1000)
WHERE status = 'processing' AND (:scope = '*' OR family = :scope)
