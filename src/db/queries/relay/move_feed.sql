-- Drops expired events from the apps' event feed, by advancing its start at most :rows_max rows. It stops before the
-- first event that is within the retention (after :settled_until), or that the webhook's cursor (`webhook_after`) has
-- not passed.
--
-- The apps' event feed begins after the event `kept_after`.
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
    coalesce(webhook_after, (SELECT max(seq) FROM events))
  ) AS seq
  FROM outbox_feed
  WHERE id = 1
) AS moved
WHERE id = 1 AND moved.seq > kept_after
