-- Runs when an operator resumes all mail (`lift-pause '*'`) after a restore. The restore paused each family (kind of
-- mail) separately, but the command ends and logs a pause with the scope '*'. This statement gives it one, by copying
-- any of the restore's pauses, unless a '*' pause exists that has not been lifted (`strikes > 0`).
--
-- {restore_pauses} lists the families that a restore paused. It is empty if all mail ('*') was paused later, because
-- the operator then means that pause.
INSERT OR REPLACE INTO pauses (scope, reason, until, strikes, set_by, created_at)
SELECT '*', reason, until, 1, set_by, created_at
FROM pauses
WHERE scope IN {restore_pauses} AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope = '*' AND strikes > 0)
LIMIT 1
