-- Cleans up the bookkeeping of the daily quotas (`per_day`), before the relay releases held mails.
--
-- `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
DELETE FROM outbox_daily_counts
WHERE (kind, day, name) IN (
  SELECT kind, day, name
  FROM (
    -- The counts from before yesterday.
    SELECT *
    FROM (
      SELECT kind, day, name
      FROM outbox_daily_counts
      WHERE kind IN ('app', 'mail') AND day < :day - 1
      LIMIT :rows_max
    )
    UNION ALL
    -- The quota reserved for released mails that have since been counted, have ended, or wait again for a cause in
    -- :kept_back.
    SELECT kind, day, name
    FROM outbox_daily_counts noted
    WHERE kind = 'released'
      AND NOT EXISTS (
        SELECT 1
        FROM outbox o
        WHERE o.id = noted.name
          AND o.relay_at IS NOT NULL
          AND o.cause NOT IN (SELECT value FROM json_each(:kept_back))
          AND {daily_used_before} IS NULL
          -- A bulk mail gets no such cause before it is queued, so its family is checked: it must be live (0) and not
          -- paused.
          AND (
            o.bulk = 0
            OR (
              :held_families ->> ('$.' || o.family) = 0
              AND NOT EXISTS (SELECT 1 FROM pauses p WHERE p.scope = o.family)
            )
          )
      )
  )
)
