-- The count at which the limit `rule` holds the mail `o`. Bulk mail leaves a fifth of it to others. If the app has
-- urgent families, the last tenth is for their mails of this :day.
((rule.value ->> 'per_day') - CASE WHEN o.bulk THEN (rule.value ->> 'per_day') / 5
    WHEN rule.value -> 'urgent' = '[]' OR (o.family IN (SELECT value FROM json_each(rule.value, '$.urgent'))
      AND max(o.created_at, coalesce(o.not_before, 0)) / 86400000 >= :day) THEN 0
    ELSE (rule.value ->> 'per_day') / 10 END)
