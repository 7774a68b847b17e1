-- How much the app of the limit `rule` has used on the :day.
(SELECT coalesce(max(counted.used), 0) FROM json_each(rule.value, '$.names') own
    CROSS JOIN outbox_daily_counts counted ON counted.kind = 'app' AND counted.day = :day AND counted.name = own.value)
