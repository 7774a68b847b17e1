-- Deletes the rows that the apps' daily mail quotas no longer need: old counts, and unused reservations.
--
-- A mail over its app's quota waits. When it is released, quota is reserved for it until it is sent. If it is canceled
-- or paused instead, the reservation must go, or it would keep other mails waiting.
WITH old_counts AS NOT MATERIALIZED (
  -- An 'app' row has an app's usage on one day, and a 'mail' row says that a mail is included in it. Those of today and
  -- yesterday are kept. :day is today (UTC), in days since 1970.
  SELECT kind, day, name
  FROM outbox_daily_counts
  WHERE kind IN ('app', 'mail') AND day < :day - 1
  LIMIT :rows_max
),
unused_reservations AS (
  -- A reservation has the kind 'released', and its mail's id as `name`.
  SELECT kind, day, name
  FROM outbox_daily_counts reservation
  -- {needs_quota} is true if the mail `o` is unfinished, free to be sent, and not yet counted today.
  WHERE kind = 'released' AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = reservation.name AND {needs_quota})
)
DELETE FROM outbox_daily_counts
WHERE (kind, day, name) IN (
  SELECT * FROM (SELECT * FROM old_counts UNION ALL SELECT * FROM unused_reservations)
)
