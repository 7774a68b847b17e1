-- Moves the beginning of the feed up to the first event that is within its retention, or that the webhook has not
-- taken.
UPDATE outbox_feed
SET kept_after = moved.seq
FROM (SELECT min(coalesce((SELECT seq - 1 FROM events WHERE seq > kept_after AND seq <= kept_after + :rows_max
      AND at > :settled_until ORDER BY seq LIMIT 1), kept_after + :rows_max),
    coalesce(webhook_after, (SELECT max(seq) FROM events))) AS seq
  FROM outbox_feed WHERE id = 1) AS moved
WHERE id = 1 AND moved.seq > kept_after
