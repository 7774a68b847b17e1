-- Reads how much of its daily limit each app of :limits has used.
SELECT quota.value ->> '$.names[0]' AS app, quota.value ->> 'per_day' AS per_day, {used_today} AS used
FROM json_each(:limits) quota
