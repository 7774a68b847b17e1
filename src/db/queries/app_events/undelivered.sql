-- Lists for an operator the events that could not be posted to an app's webhook, the oldest first. `d` is the pending
-- post of the event `e`.
SELECT
  e.seq, e.outbox_id,
  -- The type of a provider event or unsubscription (`news`), or else the new state: that of the mail and its resends
  -- together (`id_status`) if it is set, otherwise the mail's own.
  coalesce(e.news, nullif(e.id_status, ''), e.to_status) AS word,
  e.news IS NOT NULL AS is_provider_event, e.at, d.endpoint, d.tries, d.last_error, d.next_try_at
FROM outbox_deliveries d
CROSS JOIN events e ON e.seq = d.event_seq
WHERE d.event_seq > :after_seq AND d.last_error IS NOT NULL
ORDER BY d.event_seq
LIMIT :rows_max
