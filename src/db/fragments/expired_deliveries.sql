-- Subquery: the events that an app's webhook has never accepted, and that have expired (all up to `kept_after` have).
-- Their retries began so long ago (by :tried_until) that they must have ended.
(
  SELECT event_seq
  FROM outbox_deliveries
  WHERE event_seq <= (SELECT kept_after FROM outbox_feed WHERE id = 1) AND since <= :tried_until
  ORDER BY event_seq
  LIMIT :rows_max
)
