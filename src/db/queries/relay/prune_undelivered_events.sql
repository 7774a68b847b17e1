-- Deletes the events that prune_feed_events.sql has left because they had yet to be posted to an app's webhook.
DELETE FROM events
WHERE seq IN {expired_deliveries} AND news IS NOT NULL
