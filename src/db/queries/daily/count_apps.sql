-- Adds the recipients of :mails, whose attempts were just opened, to their apps' usage for the day. A mail that is
-- already counted is skipped. `rule` is an item of :limits, the apps' daily quotas (`per_day`). :day is the UTC day, in
-- days since 1970.
--
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO outbox_daily_counts (kind, day, name, used)
WITH totals AS MATERIALIZED (
  SELECT rule.value -> 'names' AS names, {used_today} + sum(m.value ->> 'recipients') AS used
  FROM json_each(:mails) m
  CROSS JOIN attempts a ON a.id = m.value ->> 'attempt'
  CROSS JOIN outbox o ON o.id = a.outbox_id
  CROSS JOIN json_each(:limits) rule ON rule.key = m.value ->> 'app'
  WHERE {daily_used_before} IS NULL
  GROUP BY rule.key
)
-- The total is stored under the app's name and under each token, so that either may change.
SELECT 'app', :day, one.value, used
FROM totals, json_each(names) one
WHERE true
ON CONFLICT DO UPDATE
SET used = excluded.used
