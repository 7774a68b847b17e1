-- Subquery: the `seq` to which the bound of the apps' event feed, `kept_after`, can be raised now.
--
-- Example: `kept_after` is 100, and event 140 is the first that is too recent to expire (after :settled_until).
-- `kept_after` becomes 139.
(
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
)
