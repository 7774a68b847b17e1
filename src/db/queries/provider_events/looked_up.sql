-- The states of the mails that were looked up.
SELECT o.id, o.status, o.provider_message_id FROM json_each(:findings) j JOIN outbox o ON o.id = j.value ->> 'id'
