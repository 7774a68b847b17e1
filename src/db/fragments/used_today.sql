-- Expression: how much of its daily quota of mail an app has used today. `quota.value` is the app's quota setting as
-- JSON. :day is today (UTC), in days since 1970.
--
-- The count is stored under each of the app's `names`: its name and the ids of its API tokens. Taking the highest keeps
-- the count when the app is renamed or a token is replaced.
(
  SELECT coalesce(max(counted.used), 0)
  FROM json_each(quota.value, '$.names') app_name
  CROSS JOIN outbox_daily_counts counted ON counted.kind = 'app' AND counted.day = :day
    AND counted.name = app_name.value
)
