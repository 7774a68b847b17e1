-- Lists the apps whose sweeps are watched, and those that a table's mark has shut out, as `Sweep`.
SELECT * FROM outbox_sweeps WHERE app > '' ORDER BY app LIMIT :rows_max
