-- Records how far `events` has been scheduled for posting to the apps' webhooks. It advances that cursor
-- (`webhook_after`) past the :window rows that create_deliveries.sql has just handled, and returns whether more follow.
UPDATE outbox_feed
SET webhook_after = min(webhook_after + :window, (SELECT max(seq) FROM events))
WHERE id = 1 AND webhook_after < (SELECT max(seq) FROM events)
RETURNING webhook_after < (SELECT max(seq) FROM events) AS has_more
