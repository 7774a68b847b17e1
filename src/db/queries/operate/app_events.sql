-- Lists for an operator the newest events that the app gets about the mail :id, each with the progress of its webhook
-- delivery `d`. `word` is the event type or the new state. An event is done once the webhook's cursor has passed it and
-- its delivery is deleted.
--
-- - In `events`, `news` is the type of a provider event or unsubscription, and NULL for a change of state.
-- - The apps' event feed begins after the event `kept_after`.
SELECT
  coalesce(e.news, nullif(e.id_status, ''), e.to_status) AS word,
  e.news IS NOT NULL AS is_provider_event, e.at,
  coalesce(e.at >= feed.webhook_since AND feed.webhook_after IS NOT NULL, 0) AS is_for_webhook,
  coalesce(e.seq <= feed.webhook_after AND d.event_seq IS NULL, 0) AS is_done,
  d.event_seq IS NOT NULL AND d.next_try_at IS NULL AS is_given_up,
  d.last_error
FROM events e
CROSS JOIN outbox_feed feed
LEFT JOIN outbox_deliveries d ON d.event_seq = e.seq
WHERE e.outbox_id = :id AND feed.id = 1 AND {is_for_app} AND (e.seq > feed.kept_after OR d.event_seq IS NOT NULL)
ORDER BY e.seq DESC
LIMIT :rows_max
