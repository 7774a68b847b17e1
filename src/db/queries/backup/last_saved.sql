-- When the last backup was written to its file. A file lacks its own line, so a move counts in its place.
SELECT at FROM operator_log
WHERE subject > 'bkp_' AND subject < 'bkq' AND action IN ('backed_up', 'restored') AND result IN ('saved', 'complete')
ORDER BY at DESC LIMIT 1
