-- A pause that needs a person is an alarm at once. The ticks keep it up to date from then on.
-- The count is a subquery, because the server's parser refuses HAVING without GROUP BY.
INSERT INTO alarms (code, figure, since, seen_at, told_at, told_figure, unheard)
SELECT 'sending_paused', paused, :now, :now, :now, paused, 2
FROM (SELECT count(*) AS paused FROM pauses WHERE set_by = 'system' AND strikes > 0 AND until > :now
  AND scope NOT LIKE 'provider:%')
WHERE paused > 0
ON CONFLICT (code) DO NOTHING
