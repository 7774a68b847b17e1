-- Deletes the events that prune_feed_events.sql has left: those that had yet to be posted to an app's webhook, and the
-- last expired one.
DELETE FROM events
WHERE news IS NOT NULL
  AND (
    seq IN {expired_deliveries}
    OR seq = (
      SELECT kept_after
      FROM outbox_feed
      WHERE id = 1 AND NOT EXISTS (SELECT 1 FROM outbox_deliveries WHERE event_seq = kept_after)
    )
  )
