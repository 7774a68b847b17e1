-- Lists the alarms that stand. `Alarm` explains the columns.
SELECT code, figure, since, coalesce(began_at, since) AS began_at, told_at, told_figure, unheard, apps, stops
FROM alarms
ORDER BY since, code
LIMIT 100
