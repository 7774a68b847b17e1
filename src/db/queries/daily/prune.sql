-- Removes old counts, and the notes of released mails that are counted by now, have ended, or are kept back again.
DELETE FROM outbox_daily_counts
WHERE (kind, day, name) IN (SELECT kind, day, name FROM (
  SELECT * FROM (SELECT kind, day, name FROM outbox_daily_counts
    WHERE kind IN ('app', 'mail') AND day < :day - 1 LIMIT :rows_max)
  UNION ALL SELECT kind, day, name FROM outbox_daily_counts noted
  WHERE kind = 'released' AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = noted.name AND o.relay_at IS NOT NULL
    AND o.cause NOT IN (SELECT value FROM json_each(:kept_back)) AND {daily_place} IS NULL
    -- A bulk mail that is not admitted gets no such cause.
    AND (o.bulk = 0 OR (:held_families ->> ('$.' || o.family) = 0
      AND NOT EXISTS (SELECT 1 FROM pauses p WHERE p.scope = o.family))))))
