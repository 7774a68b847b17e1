-- Apps can fetch a feed of what happened to their mails, which is read from `events`. Triggers copy providers' reports
-- and unsubscriptions into that table, but only once the feed has been used. This statement runs at that first use and
-- copies the earlier ones, so that the feed also shows, for example, a bounce from an hour ago.
WITH started (at) AS MATERIALIZED (
  -- The time of the feed's first event (the one after `kept_after`), less a minute because clocks differ.
  SELECT (SELECT at - 60000 FROM events WHERE seq > kept_after ORDER BY seq LIMIT 1)
  FROM outbox_feed
  -- Unless start_feed.sql has just created the feed, `started` is empty and nothing is copied.
  WHERE changes() > 0
)
INSERT INTO events (outbox_id, from_status, to_status, cause, at, news, receipt_id)
-- These events do not change the mail's status, so it is both the old and the new one.
SELECT o.id, o.status, o.status, earlier.cause, earlier.at, earlier.news, earlier.receipt_id
FROM (
  -- Providers' reports, except those whose type (`news`) only confirms that the mail was accepted.
  SELECT outbox_id, coalesce(detail, news) AS cause, processed_at AS at, news, event_id AS receipt_id
  FROM receipts
  WHERE received_at >= (SELECT at FROM started) AND processed_at IS NOT NULL AND news NOT IN ('scheduled', 'sent')
  UNION ALL
  -- Unsubscriptions, among the newest :rows_max changes to the list of blocked addresses.
  SELECT outbox_id, reason, at, reason, NULL
  FROM suppression_history
  WHERE seq > (SELECT (SELECT max(seq) FROM suppression_history) - :rows_max FROM started)
    AND at >= (SELECT at FROM started)
    AND change = 'suppressed'
    AND reason = 'unsubscribed'
) AS earlier
CROSS JOIN outbox o ON o.id = earlier.outbox_id
ORDER BY earlier.at
