-- Returns whether pause.sql, which runs just before, began a new pause for one of :scopes rather than renewing one
-- (`strikes` counts consecutive failures). A repeated transaction has the same :now, and so the same result.
SELECT coalesce(max(created_at = :now AND strikes = 1), 0) AS begun
FROM pauses
WHERE scope IN (SELECT value FROM json_each(:scopes))
