-- Stores in the alarm `app_limit_near` the names of the apps that have nearly used up their daily quota (`per_day`).
--
-- {near_limits} has a row `quota` for each app that has used at least 80%. The first of its `names` is the app's name.
UPDATE alarms
SET apps = (SELECT group_concat(quota.value ->> '$.names[0]', ', ') FROM {near_limits})
WHERE code = 'app_limit_near'
