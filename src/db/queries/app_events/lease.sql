-- Leases an endpoint's next due deliveries to the webhook run :token until :until, so that no other run posts them. A
-- delivery is an event that still has to be posted to an app's webhook endpoint. New deliveries have a `next_try_at` of
-- 0, so they come first, and a :due_by of 0 takes only them.
UPDATE outbox_deliveries
SET next_try_at = :until, lease_token = :token
WHERE event_seq IN (
  SELECT event_seq
  FROM outbox_deliveries
  WHERE endpoint = :endpoint AND next_try_at <= :due_by
  ORDER BY next_try_at, event_seq
  LIMIT :rows_max
)
