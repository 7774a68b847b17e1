-- Deletes the events of mails that are past their retention, except the last one, which gives the mail's final state.
DELETE FROM events
WHERE outbox_id IN (
  SELECT id FROM outbox WHERE settled_at <= :settled_until AND pruned_at IS NULL ORDER BY settled_at LIMIT :rows_max)
  AND seq < (SELECT max(later.seq) FROM events later WHERE later.outbox_id = events.outbox_id)
