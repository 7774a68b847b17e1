-- Charges mails to their apps' daily quotas, just before the provider is called. For example, a mail to three people
-- raises its app's count from 70 to 73, and a retry on the same day adds nothing. :day is today (UTC), in days since
-- 1970.
INSERT INTO outbox_daily_counts (kind, day, name, used)
WITH totals AS MATERIALIZED (
  -- {used_today} is how much of the quota `rule` the app has used today.
  SELECT rule.value -> 'names' AS names, {used_today} + sum(m.value ->> 'recipients') AS used
  FROM json_each(:mails) m
  CROSS JOIN attempts a ON a.id = m.value ->> 'attempt'
  CROSS JOIN outbox o ON o.id = a.outbox_id
  -- `rule` is the quota of the mail's app. Despite its name, `app` is an index into the list :limits.
  CROSS JOIN json_each(:limits) rule ON rule.key = m.value ->> 'app'
  -- {daily_used_before} is the app's usage before `o` was charged today, or NULL if it has not been charged.
  WHERE {daily_used_before} IS NULL
  GROUP BY rule.key
)
-- The total is stored under each of `names`, the app's name and API token ids, so that it survives a change of either.
SELECT 'app', :day, app_name.value, used
FROM totals, json_each(names) app_name
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT DO UPDATE
SET used = excluded.used
