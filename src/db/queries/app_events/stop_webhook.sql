-- Clears the webhook's cursor when the relay finds no endpoint configured, so that the cursor does not keep events from
-- being pruned.
UPDATE outbox_feed
SET webhook_after = NULL, webhook_since = NULL
WHERE id = 1 AND webhook_after IS NOT NULL
