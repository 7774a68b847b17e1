-- Starts the webhook before the first event since :since, among the newest rows of the feed.
UPDATE outbox_feed
SET webhook_since = :since, webhook_after = coalesce((SELECT seq - 1 FROM events
    WHERE seq > max(kept_after, (SELECT max(seq) FROM events) - :rows_max) AND at >= :since ORDER BY seq LIMIT 1),
  max(kept_after, coalesce((SELECT max(seq) FROM events), 0)))
WHERE id = 1 AND webhook_after IS NULL
