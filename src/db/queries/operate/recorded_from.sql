-- When the oldest mail from :seq on was recorded.
SELECT created_at FROM outbox WHERE seq >= :seq ORDER BY seq LIMIT 1
