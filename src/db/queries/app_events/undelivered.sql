-- The deliveries that have failed, the oldest event first.
SELECT e.seq, e.outbox_id, coalesce(e.news, nullif(e.id_status, ''), e.to_status) AS word,
  e.news IS NOT NULL AS is_provider_event, e.at, d.endpoint,
  d.tries, d.last_error, d.next_try_at
FROM outbox_deliveries d CROSS JOIN events e ON e.seq = d.event_seq
WHERE d.event_seq > :after_seq AND d.last_error IS NOT NULL
ORDER BY d.event_seq
LIMIT :rows_max
