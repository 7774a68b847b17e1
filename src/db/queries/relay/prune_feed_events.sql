-- Deletes expired rows of `events` that existed only to notify apps: provider events and unsubscriptions, which have
-- their type in `news`. Changes of a mail's state stay.
--
-- It runs right after move_feed.sql, which expires events by raising `kept_after`.
DELETE FROM events
-- If move_feed.sql changed nothing, this bound is NULL and no row matches.
WHERE seq <= (SELECT kept_after FROM outbox_feed WHERE id = 1 AND changes() > 0)
  -- `kept_after` rose by at most :rows_max, so earlier runs have covered the older rows.
  AND seq > (SELECT kept_after - :rows_max FROM outbox_feed WHERE id = 1)
  AND news IS NOT NULL
  -- An event stays while it has yet to be posted to an app's webhook.
  AND NOT EXISTS (SELECT 1 FROM outbox_deliveries WHERE event_seq = events.seq)
