-- Deletes the webhook deliveries of events that are past their retention, once their retries must have ended (they
-- began by :tried_until).
--
-- The apps' event feed begins after the event `kept_after`.
DELETE FROM outbox_deliveries
WHERE event_seq IN (
  SELECT event_seq
  FROM outbox_deliveries
  WHERE event_seq <= (SELECT kept_after FROM outbox_feed WHERE id = 1) AND since <= :tried_until
  ORDER BY event_seq
  LIMIT :rows_max
)
