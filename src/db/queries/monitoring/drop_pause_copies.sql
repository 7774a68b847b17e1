-- Deletes the copies that copy_pauses.sql made of pauses which pause_bouncing.sql did not overwrite after all.
--
-- `pauses_behind` holds operators' pauses that take over when the pause in force is lifted.
DELETE FROM pauses_behind
WHERE (scope, reason, until) IN (SELECT scope, reason, until FROM pauses)
