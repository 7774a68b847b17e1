-- Those of the :limits of which four fifths are used.
json_each(:limits) rule WHERE rule.value ->> 'per_day' > 0 AND 5 * {used_today} >= 4 * (rule.value ->> 'per_day')
