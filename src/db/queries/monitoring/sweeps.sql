-- Lists the apps whose sweeps are watched, as `Sweep`.
--
-- Each has a row of `tallies`, with its name as the `family`. `value` is the time of the last report or 0, and
-- `request` the earlier time.
SELECT family AS app, nullif(value, 0) AS swept_at, CAST(request AS INTEGER) AS earlier_at
FROM tallies
WHERE name = 'sweep'
ORDER BY family
LIMIT :rows_max
