-- Query: the blocks that concern the person `o`, that one of our own mails has set by bouncing, and that an operator
-- has lifted, one by one or together. `bounced_at` is when that mail went out.
SELECT lift.at AS lifted_at, coalesce(bounced.settled_at, 0) AS bounced_at
FROM suppression_history lift
LEFT JOIN outbox bounced ON bounced.id = lift.outbox_id
WHERE lift.recipient_hash = {blocked_person}
  AND lift.change = 'lifted' AND lift.reason = 'bounced' AND lift.outbox_id IS NOT NULL
