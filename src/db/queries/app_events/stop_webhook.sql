-- Runs when no app has a webhook configured, and clears the position in `events` from which posting would continue.
-- Events after that position are never deleted, so they would otherwise pile up.
UPDATE outbox_feed
SET webhook_after = NULL, webhook_since = NULL
WHERE id = 1 AND webhook_after IS NOT NULL
