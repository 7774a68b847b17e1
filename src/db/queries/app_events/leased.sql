-- Reads the events that a Worker is about to post to an app's webhook (:endpoint).
--
-- Each pending post is a row of `outbox_deliveries`, which no Worker takes before its `next_try_at`. After a failure,
-- that is the time of the retry. While a Worker has reserved (leased) the post, it is the end of the lease. lease.sql
-- has just leased the posts `d`, by writing this Worker's :token and setting `next_try_at` to :until.
SELECT
  -- {app_event} is the columns reported to the app, from the event `e`, its mail `o`, the provider's event `r` and the
  -- mail's content `l`.
  {app_event}, d.tries, d.since,
  -- `is_behind` means that the endpoint is not keeping up, so it yields to otherwise equal endpoints when they compete
  -- for a connection. The signs are that this post has failed before, or that another waits for a retry or is slow.
  d.tries > 0
  OR EXISTS (
    SELECT 1
    FROM outbox_deliveries other
    WHERE other.endpoint = :endpoint
      AND other.next_try_at > :now
      -- Ignore the posts that were leased only a moment ago, including our own. All leases are equally long, so those
      -- are the ones that end at :until or shortly before.
      AND other.next_try_at NOT BETWEEN :recent_lease_ends_from AND :until
  ) AS is_behind
FROM outbox_deliveries d
CROSS JOIN events e ON e.seq = d.event_seq
CROSS JOIN outbox o ON o.id = e.outbox_id
LEFT JOIN receipts r ON r.event_id = e.receipt_id
LEFT JOIN letters l ON l.outbox_id = o.id
WHERE d.endpoint = :endpoint AND d.next_try_at = :until AND d.lease_token = :token
ORDER BY d.tries, d.event_seq
