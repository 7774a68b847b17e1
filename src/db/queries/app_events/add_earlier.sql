-- Apps can fetch a feed of what happened to their mails, which is read from `events`. Triggers copy providers' reports
-- and unsubscriptions into that table, but only once the feed has been used. This statement runs at that first use and
-- copies the earlier ones, so that the feed also shows, for example, a bounce from an hour ago.
WITH new_feed (starts_at, history_after_seq) AS MATERIALIZED (
  SELECT
    -- The time of the feed's first event (the one after `kept_after`), less a minute because clocks differ.
    (SELECT at - 60000 FROM events WHERE seq > kept_after ORDER BY seq LIMIT 1),
    (SELECT max(seq) FROM suppression_history) - :rows_max
  FROM outbox_feed
  -- There is a row only if start_feed.sql has just created the feed. Otherwise every bound that is selected from
  -- `new_feed` below is NULL, so nothing is read or copied.
  WHERE changes() > 0
),
earlier AS (
  -- Providers' reports, except those whose type (`news`) only confirms that the mail was accepted.
  SELECT outbox_id, coalesce(detail, news) AS cause, processed_at AS at, news, event_id AS receipt_id
  FROM receipts
  WHERE received_at >= (SELECT starts_at FROM new_feed)
    AND processed_at IS NOT NULL
    AND news NOT IN ('scheduled', 'sent')
  UNION ALL
  -- Unsubscriptions, among the newest :rows_max changes to the list of blocked addresses.
  SELECT outbox_id, reason AS cause, at, reason AS news, NULL AS receipt_id
  FROM suppression_history
  WHERE seq > (SELECT history_after_seq FROM new_feed)
    AND at >= (SELECT starts_at FROM new_feed)
    AND change = 'suppressed'
    AND reason = 'unsubscribed'
)
INSERT INTO events (outbox_id, from_status, to_status, cause, at, news, receipt_id)
-- These events do not change the mail's status, so it is both the old and the new one.
SELECT o.id, o.status, o.status, earlier.cause, earlier.at, earlier.news, earlier.receipt_id
FROM earlier
CROSS JOIN outbox o ON o.id = earlier.outbox_id
ORDER BY earlier.at
