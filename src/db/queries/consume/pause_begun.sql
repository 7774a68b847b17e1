-- Whether one of these pauses began with this settle. A repetition has the same :now, and so the same answer.
SELECT coalesce(max(created_at = :now AND strikes = 1), 0) AS begun FROM pauses
WHERE scope IN (SELECT value FROM json_each(:scopes))
