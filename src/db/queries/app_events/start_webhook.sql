-- Starts the webhook at the beginning of the feed, or after the last change of state from before :since.
UPDATE outbox_feed
SET webhook_since = :since, webhook_after = coalesce((SELECT seq FROM events
  WHERE seq > kept_after AND at < :since AND news IS NULL ORDER BY seq DESC LIMIT 1), kept_after)
WHERE id = 1 AND webhook_after IS NULL
