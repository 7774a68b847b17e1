-- Prepares `lift-pause '*'` after a restore, which has paused families one by one: adds a global pause (scope '*') in
-- their place for the lift to end, unless an active one (`strikes > 0`) exists.
INSERT OR REPLACE INTO pauses (scope, reason, until, strikes, set_by, created_at)
SELECT '*', reason, until, 1, set_by, created_at FROM pauses
WHERE scope IN {restore_pauses} AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope = '*' AND strikes > 0)
LIMIT 1
