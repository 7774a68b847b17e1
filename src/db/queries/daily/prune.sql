-- Cleans up the bookkeeping of the apps' daily mail quotas, before mails that wait for quota are released. It deletes
-- old counts, and frees quota that is reserved for a mail which does not need it. For example, a mail was released and
-- then canceled, so another mail can have its share.
DELETE FROM outbox_daily_counts
WHERE (kind, day, name) IN (
  SELECT kind, day, name
  FROM (
    -- The counts for apps and single mails from before yesterday. :day is today (UTC), in days since 1970.
    SELECT *
    FROM (
      SELECT kind, day, name
      FROM outbox_daily_counts
      WHERE kind IN ('app', 'mail') AND day < :day - 1
      LIMIT :rows_max
    )
    UNION ALL
    -- A reservation has the kind 'released', and its mail's id as `name`. It stays only if that mail passes all the
    -- tests below.
    SELECT kind, day, name
    FROM outbox_daily_counts reservation
    WHERE kind = 'released'
      AND NOT EXISTS (
        SELECT 1
        FROM outbox o
        WHERE o.id = reservation.name
          -- The mail is waiting or being sent.
          AND o.relay_at IS NOT NULL
          -- It is free to go: :deliberate_wait_causes lists the reasons for holding a mail back on purpose.
          AND o.cause NOT IN (SELECT value FROM json_each(:deliberate_wait_causes))
          -- It has yet to be charged to today's quota.
          AND {daily_used_before} IS NULL
          -- A bulk mail's `cause` shows no such wait before it is queued, so check its family (kind of mail) instead.
          -- The family must be enabled for sending (0 in the JSON object :is_held_by_family), and must not be paused.
          AND (
            o.bulk = 0
            OR (
              :is_held_by_family ->> ('$.' || o.family) = 0
              AND NOT EXISTS (SELECT 1 FROM pauses p WHERE p.scope = o.family)
            )
          )
      )
  )
)
