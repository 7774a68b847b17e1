-- Deletes unneeded copies of operators' pauses of sending.
--
-- An automatic pause for too many bounces (pause_bouncing.sql) may overwrite an operator's pause. So copy_pauses.sql
-- first saves that in `pauses_behind`, from where it returns when the automatic pause is lifted. If a copy still equals
-- its row in `pauses`, nothing was overwritten.
DELETE FROM pauses_behind
WHERE (scope, reason, until) IN (SELECT scope, reason, until FROM pauses)
