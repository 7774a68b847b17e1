-- Reads the current state of the mail :id when an operator tries to decide whether it was sent, but the mail turns out
-- to need no such decision.
SELECT status, cause, provider_message_id FROM outbox WHERE id = :id
