-- Raises the alarm 'sending_paused' as soon as a failed send begins a pause that needs an operator, without waiting for
-- the periodic check. Its `figure` is the number of automatic pauses, except those of a single provider.
--
-- `told_at` and `told_figure` record this report, and an `unheard` of 2 means that it has yet to be posted to
-- ALARM_URL.
--
-- `strikes` counts a pause's consecutive failures, and is 0 once an operator has lifted the pause.
INSERT INTO alarms (code, figure, since, seen_at, told_at, told_figure, unheard)
SELECT 'sending_paused', paused, :now, :now, :now, paused, 2
-- The count is a subquery, because the server's parser refuses HAVING without GROUP BY.
FROM (
  SELECT count(*) AS paused
  FROM pauses
  WHERE set_by = 'system' AND strikes > 0 AND until > :now AND scope NOT LIKE 'provider:%'
)
WHERE paused > 0
ON CONFLICT (code) DO NOTHING
