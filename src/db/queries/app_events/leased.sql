-- The deliveries of one endpoint that this run has leased, with their events. The endpoint is behind if other
-- deliveries wait for a retry, or have been leased for a while.
SELECT {app_event}, d.tries, d.since,
  d.tries > 0 OR EXISTS (SELECT 1 FROM outbox_deliveries other WHERE other.endpoint = :endpoint
    AND other.next_try_at > :now AND other.next_try_at NOT BETWEEN :fresh_from AND :until) AS is_behind
FROM outbox_deliveries d CROSS JOIN events e ON e.seq = d.event_seq CROSS JOIN outbox o ON o.id = e.outbox_id
LEFT JOIN receipts r ON r.event_id = e.receipt_id LEFT JOIN letters l ON l.outbox_id = o.id
WHERE d.endpoint = :endpoint AND d.next_try_at = :until AND d.lease_token = :token
ORDER BY d.tries, d.event_seq
