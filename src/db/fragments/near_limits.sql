-- Selects the apps that have used at least 80% of their daily quota of mail, for an alarm. A statement includes this
-- text after the word FROM. Each `quota` is one app's entry in the JSON list :limits, and `per_day` is its quota.
--
-- {used_today} is how much of its `quota` the app has used today.
json_each(:limits) quota
WHERE quota.value ->> 'per_day' > 0 AND 5 * {used_today} >= 4 * (quota.value ->> 'per_day')
