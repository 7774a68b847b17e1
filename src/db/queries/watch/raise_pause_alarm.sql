-- A pause that needs a person is an alarm at once. The ticks keep it up to date from then on.
INSERT INTO alarms (code, figure, since, seen_at, told_at, told_figure, unheard)
SELECT 'sending_paused', count(*), :now, :now, :now, count(*), 2 FROM pauses
WHERE set_by = 'system' AND strikes > 0 AND until > :now HAVING count(*) > 0
ON CONFLICT (code) DO NOTHING
