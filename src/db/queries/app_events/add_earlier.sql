-- Backfills the apps' event feed with earlier provider events and unsubscriptions, which triggers copy into `events`
-- only once the feed exists. It runs right after start_feed.sql, and does nothing unless that started the feed
-- (`changes() > 0`). It begins a minute (60000 ms) before the feed, because clocks differ.
--
-- - `receipts` holds the provider events.
-- - `news` is the event type.
-- - The apps' event feed begins after the event `kept_after`.
WITH started (at) AS MATERIALIZED (
  SELECT (SELECT at - 60000 FROM events WHERE seq > kept_after ORDER BY seq LIMIT 1)
  FROM outbox_feed
  WHERE changes() > 0
)
INSERT INTO events (outbox_id, from_status, to_status, cause, at, news, receipt_id)
SELECT o.id, o.status, o.status, earlier.cause, earlier.at, earlier.news, earlier.receipt_id
FROM (
  SELECT outbox_id, coalesce(detail, news) AS cause, processed_at AS at, news, event_id AS receipt_id
  FROM receipts
  WHERE received_at >= (SELECT at FROM started) AND processed_at IS NOT NULL AND news NOT IN ('scheduled', 'sent')
  UNION ALL
  SELECT outbox_id, reason, at, reason, NULL
  FROM suppression_history
  WHERE seq > (SELECT (SELECT max(seq) FROM suppression_history) - :rows_max FROM started)
    AND at >= (SELECT at FROM started)
    AND change = 'suppressed'
    AND reason = 'unsubscribed'
) AS earlier
CROSS JOIN outbox o ON o.id = earlier.outbox_id
ORDER BY earlier.at
