-- Shows an operator the newest events that are reported to the app about the mail :id, and whether each has reached the
-- app's webhook.
SELECT
  -- {event_type} is the columns that say what happened, such as 'sent' or 'bounced'.
  {event_type}, e.at,
  -- A webhook is configured, and already was when the event happened.
  coalesce(e.at >= feed.webhook_since AND feed.webhook_after IS NOT NULL, 0) AS is_for_webhook,
  -- The events up to `webhook_after` have been scheduled for posting, and each has a row `d` until the app accepts it.
  coalesce(e.seq <= feed.webhook_after AND d.event_seq IS NULL, 0) AS is_done,
  d.event_seq IS NOT NULL AND d.next_try_at IS NULL AS is_given_up,
  d.last_error
FROM events e
CROSS JOIN outbox_feed feed
LEFT JOIN outbox_deliveries d ON d.event_seq = e.seq
-- {is_for_app} keeps the events that apps are notified of, such as 'sent' or 'bounced'. Those up to `kept_after` have
-- expired, and are shown only if their post is outstanding.
WHERE e.outbox_id = :id AND feed.id = 1 AND {is_for_app} AND (e.seq > feed.kept_after OR d.event_seq IS NOT NULL)
ORDER BY e.seq DESC
LIMIT :rows_max
