-- Deletes old rows of `outbox_deliveries`, the events that have yet to be posted to an app's webhook, during the
-- periodic cleanup.
DELETE FROM outbox_deliveries
WHERE event_seq IN {expired_deliveries}
