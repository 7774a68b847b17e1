-- The state of a mail that needs no verdict any more.
SELECT status, cause, provider_message_id FROM outbox WHERE id = :id
