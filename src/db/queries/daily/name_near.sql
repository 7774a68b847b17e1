-- Names the apps that are near their limits in that alarm.
UPDATE alarms SET apps = (SELECT group_concat(rule.value ->> '$.names[0]', ', ') FROM {near_limits})
WHERE code = 'app_limit_near'
