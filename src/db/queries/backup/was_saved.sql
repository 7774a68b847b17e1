-- Whether last_saved.sql would find a backup. This one stops at the first.
SELECT EXISTS (
  SELECT 1
  FROM operator_log
  WHERE subject > 'bkp_' AND subject < 'bkq'
    AND action IN ('backed_up', 'restored') AND result IN ('saved', 'complete')
)
