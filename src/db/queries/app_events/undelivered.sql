-- Lists for an operator the events that could not be posted to an app's webhook, the oldest first. `d` is the pending
-- post of the event `e`.
SELECT
  e.seq, e.outbox_id,
  -- {event_type} is the columns that say what happened, such as 'sent' or 'bounced'.
  {event_type}, e.at, d.endpoint, d.tries, d.last_error, d.next_try_at
FROM outbox_deliveries d
CROSS JOIN events e ON e.seq = d.event_seq
WHERE d.event_seq > :after_seq AND d.last_error IS NOT NULL
ORDER BY d.event_seq
LIMIT :rows_max
