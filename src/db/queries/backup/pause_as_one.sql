-- Adds the pause of everything that stands for those of a restore, unless there is one.
INSERT OR REPLACE INTO pauses (scope, reason, until, strikes, set_by, created_at)
SELECT '*', reason, until, 1, set_by, created_at FROM pauses
WHERE scope IN {restore_pauses} AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope = '*' AND strikes > 0)
LIMIT 1
