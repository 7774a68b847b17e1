-- Charges mails to their apps' daily quotas, just before the provider is called. For example, a mail to three people
-- raises its app's count from 70 to 73, and a retry on the same day adds nothing. :day is today (UTC), in days since
-- 1970.
INSERT INTO outbox_daily_counts (kind, day, name, used)
WITH totals AS MATERIALIZED (
  -- {used_today} is how much of its `quota` the app has used today.
  SELECT quota.value -> 'names' AS names, {used_today} + sum(mail.value ->> 'recipients') AS used
  FROM json_each(:mails) mail
  CROSS JOIN attempts a ON a.id = mail.value ->> 'attempt'
  CROSS JOIN outbox o ON o.id = a.outbox_id
  -- `app` is the index of the mail's app in the list of quotas.
  CROSS JOIN json_each(:limits) quota ON quota.key = mail.value ->> 'app'
  -- Only mails that have not been charged today.
  WHERE {daily_used_before} IS NULL
  GROUP BY quota.key
)
-- The total is stored under each of `names`, the app's name and API token ids, so that it survives a change of either.
SELECT 'app', :day, app_name.value, used
FROM totals, json_each(names) app_name
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT DO UPDATE
SET used = excluded.used
