-- Reserves the expired pause of :scope for a health check of this Worker (:token), so that nobody else tests it before
-- :probe_ends. The pause must be as the Worker has read it, with the end :until, unless this statement is repeated.
UPDATE pauses
SET probe_token = :token, until = :probe_ends
WHERE scope = :scope AND (probe_token = :token OR (until = :until AND until <= :now AND strikes > 0))
RETURNING scope
