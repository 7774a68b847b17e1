-- Keeps an event's details for the app, if an app listens and the mail's letter is still there: they go with it.
UPDATE receipts
SET details = :details
WHERE event_id = :event_id AND details IS NULL AND EXISTS (SELECT 1 FROM outbox_feed WHERE id = 1)
  AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = receipts.outbox_id)
