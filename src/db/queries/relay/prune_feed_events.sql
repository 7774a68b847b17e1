-- Deletes expired rows of `events` that existed only to notify apps: provider events and unsubscriptions, which have
-- their type in `news`. Changes of a mail's state stay.
--
-- It reads only the events that move_feed.sql is about to expire: those from `kept_after` to {last_expired_event}.
DELETE FROM events
WHERE seq > (SELECT kept_after FROM outbox_feed WHERE id = 1)
  -- The last may be the newest of all, which move_feed.sql must still see.
  AND seq < {last_expired_event}
  AND news IS NOT NULL
  -- An event stays while it has yet to be posted to an app's webhook.
  AND NOT EXISTS (SELECT 1 FROM outbox_deliveries WHERE event_seq = events.seq)
