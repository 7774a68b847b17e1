-- Deletes obsolete rows from the bookkeeping of the apps' daily mail quotas, before mails that wait for quota are
-- released. :day is today (UTC), in days since 1970.
--
-- A row's `kind` is 'app' for an app's total, 'mail' for a mail that has been charged, or 'released' for quota that is
-- reserved for a mail about to be sent. For the last two, `name` is the mail's id.
--
-- `relay_at` is set only while a mail is unfinished (waiting or being sent). It is when to queue the mail again.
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
    -- Obsolete reservations. The subquery finds the mail that still needs one: it is unfinished, not yet charged, and
    -- not waiting on purpose. :kept_back lists the reason codes (`cause`) of such intentional waits.
    SELECT kind, day, name
    FROM outbox_daily_counts reservation
    WHERE kind = 'released'
      AND NOT EXISTS (
        SELECT 1
        FROM outbox o
        WHERE o.id = reservation.name
          AND o.relay_at IS NOT NULL
          AND o.cause NOT IN (SELECT value FROM json_each(:kept_back))
          -- {daily_used_before} is the app's usage before `o` was charged today, or NULL if it has not been charged.
          AND {daily_used_before} IS NULL
          -- A bulk mail's `cause` shows no such wait before it is queued, so check its family (kind of mail) instead.
          -- The family must be enabled for sending (0 in the JSON object :held_families), and must not be paused.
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
