-- Advances the webhook's cursor past the :window rows of `events` that create_deliveries.sql has just handled.
-- Returns whether more rows follow.
UPDATE outbox_feed
SET webhook_after = min(webhook_after + :window, (SELECT max(seq) FROM events))
WHERE id = 1 AND webhook_after < (SELECT max(seq) FROM events)
RETURNING webhook_after < (SELECT max(seq) FROM events) AS has_more
