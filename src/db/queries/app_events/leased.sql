-- Reads the events that a Worker is about to post to an app's webhook (:endpoint). Each pending post is a row `d`.
-- lease.sql has just reserved (leased) them, by writing the Worker's :token and setting `next_try_at` to :until.
SELECT
  -- {app_event} is the columns reported to the app, from the event `e`, its mail `o`, the provider's event `r` and the
  -- mail's content `l`.
  {app_event}, d.tries, d.since,
  -- `is_behind`: the endpoint is not keeping up. This post has failed before, or others wait for a retry or have been
  -- running for a while.
  d.tries > 0
  OR EXISTS (
    SELECT 1
    FROM outbox_deliveries other
    WHERE other.endpoint = :endpoint
      AND other.next_try_at > :now
      -- `next_try_at` is a retry's time or a lease's end. A lease that has only just begun is no sign of trouble.
      AND other.next_try_at NOT BETWEEN :recent_lease_ends_from AND :until
  ) AS is_behind
FROM outbox_deliveries d
CROSS JOIN events e ON e.seq = d.event_seq
CROSS JOIN outbox o ON o.id = e.outbox_id
LEFT JOIN receipts r ON r.event_id = e.receipt_id
LEFT JOIN letters l ON l.outbox_id = o.id
WHERE d.endpoint = :endpoint AND d.next_try_at = :until AND d.lease_token = :token
ORDER BY d.tries, d.event_seq
