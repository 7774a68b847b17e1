-- Returns when the last backup was saved. A backup cannot contain the log entry of its own saving, so a complete
-- restore counts too. The range on `subject` selects the ids that begin with `bkp_`.
SELECT at
FROM operator_log
WHERE subject > 'bkp_' AND subject < 'bkq' AND action IN ('backed_up', 'restored') AND result IN ('saved', 'complete')
ORDER BY at DESC
LIMIT 1
