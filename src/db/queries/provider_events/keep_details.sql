-- Keeps an event's details if the mail's letter is still there: they go with it. Those of an opening or a click
-- are only for an app that listens. :details has pairs of an event's id and its details.
UPDATE receipts
SET details = (SELECT j.value -> 1 FROM json_each(:details) j WHERE j.value ->> 0 = receipts.event_id)
WHERE event_id IN (SELECT value ->> 0 FROM json_each(:details)) AND details IS NULL
  AND (news NOT IN ('opened', 'clicked') OR EXISTS (SELECT 1 FROM outbox_feed WHERE id = 1))
  AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = receipts.outbox_id)
