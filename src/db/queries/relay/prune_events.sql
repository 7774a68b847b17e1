-- Deletes the events of mails that are past their retention, except the last one, which gives the mail's final state,
-- those that the rates have still to count, and those that the app has still to hear of.
DELETE FROM events
WHERE outbox_id IN (
  SELECT id FROM outbox WHERE settled_at <= :settled_until AND pruned_at IS NULL ORDER BY settled_at LIMIT :rows_max)
  AND seq < (SELECT max(later.seq) FROM events later WHERE later.outbox_id = events.outbox_id AND later.news IS NULL)
  AND seq <= {counted_events}
  AND NOT EXISTS (SELECT 1 FROM events e, outbox_feed feed WHERE e.seq = events.seq AND feed.id = 1 AND {is_for_app}
    AND (e.seq > feed.kept_after OR EXISTS (SELECT 1 FROM outbox_deliveries WHERE event_seq = e.seq)))
