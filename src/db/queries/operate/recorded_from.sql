-- Returns when the oldest mail from :seq on was recorded, to show how far back a search has looked.
SELECT created_at FROM outbox WHERE seq >= :seq ORDER BY seq LIMIT 1
