-- Expression: how much of its daily quota an app may have used before the mail `o` has to wait. It is the quota minus a
-- reserve for more urgent mail. `rule` is an item of :limits, the apps' daily quotas (`per_day`). :day is the UTC day,
-- in days since 1970.
--
-- 86400000 is a day in ms.
(
  (rule.value ->> 'per_day') - CASE
    -- Bulk mail leaves a fifth of the quota to other mail.
    WHEN o.bulk THEN (rule.value ->> 'per_day') / 5
    -- There is no reserve if the app has no urgent families, or if the mail is urgent and not left over from an earlier
    -- day.
    WHEN rule.value -> 'urgent' = '[]'
      OR (
        o.family IN (SELECT value FROM json_each(rule.value, '$.urgent'))
        AND max(o.created_at, coalesce(o.not_before, 0)) / 86400000 >= :day
      )
      THEN 0
    -- All other mail leaves the last tenth to urgent mail.
    ELSE (rule.value ->> 'per_day') / 10
  END
)
