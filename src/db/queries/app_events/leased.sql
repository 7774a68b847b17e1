-- Reads the deliveries that lease.sql has just leased to the run :token, with their events. A delivery is an event that
-- still has to be posted to an app's webhook endpoint.
--
-- - `letters` holds each mail's content.
-- - `receipts` holds the provider events.
SELECT
  {app_event}, d.tries, d.since,
  -- The endpoint is behind if this delivery has failed before, or if others wait for a retry or have been leased for a
  -- while (their lease ends before :fresh_from).
  d.tries > 0
  OR EXISTS (
    SELECT 1
    FROM outbox_deliveries other
    WHERE other.endpoint = :endpoint
      AND other.next_try_at > :now
      AND other.next_try_at NOT BETWEEN :fresh_from AND :until
  ) AS is_behind
FROM outbox_deliveries d
CROSS JOIN events e ON e.seq = d.event_seq
CROSS JOIN outbox o ON o.id = e.outbox_id
LEFT JOIN receipts r ON r.event_id = e.receipt_id
LEFT JOIN letters l ON l.outbox_id = o.id
WHERE d.endpoint = :endpoint AND d.next_try_at = :until AND d.lease_token = :token
ORDER BY d.tries, d.event_seq
