-- Cleans up the bookkeeping of the apps' daily mail quotas, before mails that wait for quota are released. It deletes
-- old counts, and frees quota that is reserved for a mail which does not need it. For example, a mail was released and
-- then canceled, so another mail can have its share.
WITH old_counts AS NOT MATERIALIZED (
  -- The counts for apps and single mails from before yesterday. :day is today (UTC), in days since 1970.
  SELECT kind, day, name
  FROM outbox_daily_counts
  WHERE kind IN ('app', 'mail') AND day < :day - 1
  LIMIT :rows_max
),
unused_reservations AS (
  -- A reservation has the kind 'released', and its mail's id as `name`.
  SELECT kind, day, name
  FROM outbox_daily_counts reservation
  WHERE kind = 'released' AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = reservation.name AND {needs_quota})
)
DELETE FROM outbox_daily_counts
WHERE (kind, day, name) IN (
  SELECT * FROM (SELECT * FROM old_counts UNION ALL SELECT * FROM unused_reservations)
)
