-- Expires old events during the periodic cleanup. Apps can fetch the rows of `events` whose `seq` is above
-- `kept_after`, and this statement raises that bound by at most :rows_max.
--
-- Example: `kept_after` is 100, and event 140 is the first that is too recent to expire (after :settled_until).
-- `kept_after` becomes 139.
UPDATE outbox_feed
SET kept_after = moved.seq
FROM (
  SELECT min(
    coalesce(
      (
        SELECT seq - 1
        FROM events
        WHERE seq > kept_after AND seq <= kept_after + :rows_max AND at > :settled_until
        ORDER BY seq
        LIMIT 1
      ),
      kept_after + :rows_max
    ),
    -- Never pass the last event that was scheduled for the apps' webhooks or, without a webhook, the newest event.
    coalesce(webhook_after, (SELECT max(seq) FROM events))
  ) AS seq
  FROM outbox_feed
  WHERE id = 1
) AS moved
WHERE id = 1 AND moved.seq > kept_after
