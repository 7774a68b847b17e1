-- Keeps an event's details if the mail's letter is still there: they go with it. Those of an opening or a click
-- are only for an app that listens.
UPDATE receipts
SET details = :details
WHERE event_id = :event_id AND details IS NULL
  AND (news NOT IN ('opened', 'clicked') OR EXISTS (SELECT 1 FROM outbox_feed WHERE id = 1))
  AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = receipts.outbox_id)
