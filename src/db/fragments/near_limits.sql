-- The text after a FROM that selects the daily quotas of which at least four fifths are used. `rule` is an item of
-- :limits, the apps' daily quotas (`per_day`). :day is the UTC day, in days since 1970.
json_each(:limits) rule
WHERE rule.value ->> 'per_day' > 0 AND 5 * {used_today} >= 4 * (rule.value ->> 'per_day')
