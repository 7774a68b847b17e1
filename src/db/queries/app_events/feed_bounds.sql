-- Where the feed begins and ends. No row if it has not been started.
SELECT kept_after, max(kept_after, coalesce((SELECT max(seq) FROM events), 0)) AS last FROM outbox_feed WHERE id = 1
