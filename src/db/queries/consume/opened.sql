-- Returns the attempts that open_attempts.sql has just recorded for :mails, each with the earliest time for its call.
-- The Worker calls the provider only for these. Their mails must still be locked with its :token.
--
-- CROSS JOIN fixes the join order, so that the list is read once.
SELECT a.id, a.planned_at
FROM json_each(:mails) m
CROSS JOIN attempts a ON a.id = m.value ->> 'attempt'
CROSS JOIN outbox o ON o.id = a.outbox_id
WHERE a.closed_at IS NULL AND o.claim_token = :token
