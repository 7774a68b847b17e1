-- Deletes old rows of `outbox_deliveries`, the events that have yet to be posted to an app's webhook, during the
-- periodic cleanup. A row is deleted once its event has expired (all events up to `kept_after` have), and its retries
-- began so long ago (by :tried_until) that they must have ended.
DELETE FROM outbox_deliveries
WHERE event_seq IN (
  SELECT event_seq
  FROM outbox_deliveries
  WHERE event_seq <= (SELECT kept_after FROM outbox_feed WHERE id = 1) AND since <= :tried_until
  ORDER BY event_seq
  LIMIT :rows_max
)
