-- Query: the events that could not be delivered to an app's webhook endpoint. `outbox_deliveries` tracks webhook calls,
-- not mails. The caller chooses :failing_since so that an event is included from its first failure until a day after
-- its retries end.
SELECT event_seq, since
FROM outbox_deliveries
WHERE last_error IS NOT NULL AND since > :failing_since
