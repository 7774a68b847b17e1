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
    SELECT {has_missed} AS has_missed, o.is_unclear, iif({is_not_meant}, 'not_meant', {why_not_owed}) AS why
    FROM {its_people}
    -- Somebody for whom it is not meant may still be the one whose failure the mail shows.
    WHERE o.delivery_at IS NOT NULL AND {has_missed} OR NOT {is_not_meant}
    -- This keeps SQLite from working `why` out once for each use.
    LIMIT -1 OFFSET 0
  )
)
