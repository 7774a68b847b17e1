-- Deletes the webhook deliveries of the events :seqs, which the app's endpoint has accepted, even if another run has
-- leased them since.
DELETE FROM outbox_deliveries
WHERE event_seq IN (SELECT value FROM json_each(:seqs))
