-- Raises the alarm 'sending_paused' as soon as a failed send begins a pause that needs an operator, without waiting for
-- the periodic check. Its `figure` is the number of automatic pauses, except those of a single provider.
INSERT INTO alarms (code, figure, since, seen_at, told_at, told_figure, unheard)
-- The last three values: the alarm is reported now, with this figure, and has yet to be posted to ALARM_URL (2).
SELECT 'sending_paused', paused, :now, :now, :now, paused, 2
-- The count is a subquery, because the server's parser refuses HAVING without GROUP BY.
FROM (
  SELECT count(*) AS paused
  FROM pauses
  -- `strikes` is 0 once an operator has lifted the pause.
  WHERE set_by = 'system' AND strikes > 0 AND until > :now AND scope NOT LIKE 'provider:%'
    AND NOT {is_pause_of_reported_stall}
)
WHERE paused > 0
ON CONFLICT (code) DO NOTHING
