-- Runs right after pause.sql has suspended sending for :scopes (kinds of mail, providers, or all mail) because of a
-- provider fault. Returns whether one of those pauses is new rather than extended: it was created just now, by a first
-- failure (`strikes`). A repeated transaction has the same :now, and so the same result.
SELECT coalesce(max(created_at = :now AND strikes = 1), 0) AS begun
FROM pauses
WHERE scope IN (SELECT value FROM json_each(:scopes))
