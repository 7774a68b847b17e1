-- Deletes the history (`events`) of mails that ended by :settled_until, as a step of removing their personal data
-- (pruning). Three sorts of event stay, because they are still needed.
DELETE FROM events
WHERE
  -- {mails_to_prune} lists the ids of the oldest such mails that are not pruned yet, up to :rows_max.
  outbox_id IN {mails_to_prune}
  -- 1. Keep the last change of state, which records the final state. Changes of state are the events whose `news` is
  -- NULL.
  AND seq < (
    SELECT max(later.seq)
    FROM events later
    WHERE later.outbox_id = events.outbox_id AND later.news IS NULL
  )
  -- 2. Keep events that the delivery statistics have yet to count: those after {last_counted_event_seq}.
  AND seq <= {last_counted_event_seq}
  -- 3. Keep events that apps can still fetch (those after `kept_after`), or that wait to be posted to an app's webhook.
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
