-- The events that the app's endpoint has not accepted, from their first failure until a day after they are given up.
SELECT event_seq, since FROM outbox_deliveries WHERE last_error IS NOT NULL AND since > :failing_since
