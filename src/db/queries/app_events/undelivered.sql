-- Lists for an operator the events that could not be posted to an app's webhook, the oldest first. `d` is the pending
-- post of the event `e`.
SELECT
  e.seq, e.outbox_id,
  -- `word` says what happened. It is the first of these that is set:
  -- - `news`: the type of a provider event or unsubscription, such as 'bounced'.
  -- - `id_status`: if an operator has sent the mail again, the new combined state of the original and its copies.
  -- - `to_status`: the mail's own new state.
  coalesce(e.news, nullif(e.id_status, ''), e.to_status) AS word,
  e.news IS NOT NULL AS is_provider_event, e.at, d.endpoint, d.tries, d.last_error, d.next_try_at
FROM outbox_deliveries d
CROSS JOIN events e ON e.seq = d.event_seq
WHERE d.event_seq > :after_seq AND d.last_error IS NOT NULL
ORDER BY d.event_seq
LIMIT :rows_max
