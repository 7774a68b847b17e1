-- Stops the webhook when no endpoint is configured, so that it keeps no events from being pruned.
UPDATE outbox_feed SET webhook_after = NULL, webhook_since = NULL WHERE id = 1 AND webhook_after IS NOT NULL
