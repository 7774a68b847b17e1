-- Shows an operator the newest events that are reported to the app about the mail :id, and whether each has reached the
-- app's webhook.
--
-- Events are numbered by `seq`, and scheduled for posting in that order. The single row `feed` holds the number of the
-- last scheduled one (`webhook_after`, which is NULL without a webhook). An event is in one of four states:
--
-- - Not scheduled yet: its number is above `webhook_after`.
-- - To be posted: it has a row `d` with the time of the next try.
-- - Given up: it has a row `d` without such a time.
-- - Done: its turn has come and it has no row `d`, because the app has accepted it or it needed no post.
SELECT
  -- {event_type} is the columns that say what happened, such as 'sent' or 'bounced'.
  {event_type}, e.at,
  -- A webhook is configured, and already was when the event happened.
  coalesce(e.at >= feed.webhook_since AND feed.webhook_after IS NOT NULL, 0) AS is_for_webhook,
  coalesce(e.seq <= feed.webhook_after AND d.event_seq IS NULL, 0) AS is_done,
  d.event_seq IS NOT NULL AND d.next_try_at IS NULL AS is_given_up,
  d.last_error
FROM events e
CROSS JOIN outbox_feed feed
LEFT JOIN outbox_deliveries d ON d.event_seq = e.seq
-- {is_for_app} keeps the types of event that apps are notified of. The events up to the number `kept_after` have
-- expired, and are shown only if they are still to be posted or were given up.
WHERE e.outbox_id = :id AND feed.id = 1 AND {is_for_app} AND (e.seq > feed.kept_after OR d.event_seq IS NOT NULL)
ORDER BY e.seq DESC
LIMIT :rows_max
