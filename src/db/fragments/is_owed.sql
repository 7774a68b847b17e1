-- Condition: somebody may still miss the mail `o`. Lists and alarms ask this. Whoever was erased, or left out on
-- purpose, does not count.
(
  SELECT CASE
    WHEN max(has_missed AND why IS NULL) THEN true
    WHEN max(has_missed) AND NOT max(is_unclear) THEN false
    -- Nobody is known to miss it, as after a bounce that names nobody. A copy for anybody settles that.
    ELSE min(has_missed OR coalesce(why, 'arrived') = 'arrived')
  END IS true
  FROM (
    SELECT {has_missed} AS has_missed, o.is_unclear, {why_not_owed} AS why
    FROM {its_people}
    WHERE NOT o.is_erased AND NOT (o.status = 'suppressed' AND {is_stopped_on_purpose})
    -- This keeps SQLite from working `why` out once for each use.
    LIMIT -1 OFFSET 0
  )
)
