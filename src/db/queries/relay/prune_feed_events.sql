-- Deletes the feed's rows for provider events and unsubscriptions once they have left the feed, unless they still wait
-- for the webhook. It does nothing unless move_feed.sql, which runs just before, has advanced the feed (`changes() >
-- 0`).
--
-- - In `events`, `news` is the type of a provider event or unsubscription, and NULL for a change of state.
-- - The apps' event feed begins after the event `kept_after`.
DELETE FROM events
WHERE seq <= (SELECT kept_after FROM outbox_feed WHERE id = 1 AND changes() > 0)
  AND seq > (SELECT kept_after - :rows_max FROM outbox_feed WHERE id = 1)
  AND news IS NOT NULL
  AND NOT EXISTS (SELECT 1 FROM outbox_deliveries WHERE event_seq = events.seq)
