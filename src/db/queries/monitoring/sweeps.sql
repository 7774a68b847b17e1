-- Lists the apps whose sweeps are watched, and those that a table's mark has shut out, as `SweepRow`.
--
-- Each has a row of `tallies`, with its name as the `family`. For a watched app, `value` is the time of the last report
-- or 0, and `request` the earlier time. For one that was shut out, they are the last time and the first.
SELECT family AS app, name = 'shut_out' AS is_shut_out, value AS last_at, CAST(request AS INTEGER) AS earlier_at
FROM tallies
WHERE name IN ('shut_out', 'sweep')
ORDER BY name, family
LIMIT :rows_max
