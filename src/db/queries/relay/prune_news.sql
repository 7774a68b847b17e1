-- Deletes the rows for the app that move_feed may just have left behind, unless they still wait for the webhook.
DELETE FROM events
WHERE seq <= (SELECT kept_after FROM outbox_feed WHERE id = 1 AND changes() > 0)
  AND seq > (SELECT kept_after - :rows_max FROM outbox_feed WHERE id = 1)
  AND news IS NOT NULL AND NOT EXISTS (SELECT 1 FROM outbox_deliveries WHERE event_seq = events.seq)
