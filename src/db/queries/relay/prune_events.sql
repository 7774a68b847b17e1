-- Deletes the events of old mails. This is a step of pruning, which removes the personal data of mails that ended by
-- :settled_until.
--
-- - In `events`, `news` is the type of a provider event or unsubscription, and NULL for a change of state.
-- - The feed is the part of `events` that apps can still fetch: the rows after `kept_after`.
DELETE FROM events
WHERE
  -- {mails_to_prune} lists the ids of the oldest such mails that are not pruned yet, up to :rows_max.
  outbox_id IN {mails_to_prune}
  -- The last change of state stays, because it records the final state.
  AND seq < (
    SELECT max(later.seq)
    FROM events later
    WHERE later.outbox_id = events.outbox_id AND later.news IS NULL
  )
  -- Events that the delivery statistics have not counted stay.
  -- {counted_events} is the `seq` of the last event that the delivery statistics have counted.
  AND seq <= {counted_events}
  -- Events that are still in the feed or wait for the webhook stay.
  AND NOT EXISTS (
    SELECT 1
    FROM events e, outbox_feed feed
    WHERE e.seq = events.seq
      AND feed.id = 1
      -- {is_for_app} keeps the events that apps are notified of: provider events, unsubscriptions, and outcomes such as
      -- 'sent' or 'failed'.
      AND {is_for_app}
      AND (e.seq > feed.kept_after OR EXISTS (SELECT 1 FROM outbox_deliveries WHERE event_seq = e.seq))
  )
