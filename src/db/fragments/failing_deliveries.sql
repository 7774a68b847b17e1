-- Query: the events that an app's webhook endpoint has failed to accept. :failing_since is chosen so that an event is
-- included from its first failure until a day after its retries end.
SELECT event_seq, since
FROM outbox_deliveries
WHERE last_error IS NOT NULL AND since > :failing_since
