-- Removes the copies of the pauses that were not replaced.
DELETE FROM pauses_behind WHERE (scope, reason, until) IN (SELECT scope, reason, until FROM pauses)
