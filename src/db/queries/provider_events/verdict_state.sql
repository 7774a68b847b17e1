-- Reads the state of a mail that turned out to need no verdict. A verdict is an operator's decision about a mail whose
-- outcome is `unknown`.
SELECT status, cause, provider_message_id FROM outbox WHERE id = :id
