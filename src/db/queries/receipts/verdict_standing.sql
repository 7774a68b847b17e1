-- Where a mail stands that no longer asks for a verdict.
SELECT status, cause, provider_message_id FROM outbox WHERE id = :id
