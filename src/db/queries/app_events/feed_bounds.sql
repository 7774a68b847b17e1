-- Where the feed begins and ends. No row if it has not been started.
SELECT kept_after, max(kept_after, (SELECT coalesce(max(seq), 0) FROM events)) AS last FROM outbox_feed WHERE id = 1
