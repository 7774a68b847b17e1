-- Expression: how much of the quota `rule` its app has used on :day. `rule` is an item of :limits, the apps' daily
-- quotas (`per_day`). :day is the UTC day, in days since 1970. The count is stored under the app's name and under each
-- token, so that either may change; the highest applies.
(
  SELECT coalesce(max(counted.used), 0)
  FROM json_each(rule.value, '$.names') own
  CROSS JOIN outbox_daily_counts counted ON counted.kind = 'app' AND counted.day = :day AND counted.name = own.value
)
