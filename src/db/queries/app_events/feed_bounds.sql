-- Returns the range of valid cursors of the event feed, or no row if the feed has not been started.
--
-- The apps' event feed begins after the event `kept_after`.
SELECT kept_after, max(kept_after, coalesce((SELECT max(seq) FROM events), 0)) AS last
FROM outbox_feed
WHERE id = 1
