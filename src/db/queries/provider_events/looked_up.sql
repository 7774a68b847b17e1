-- Reads the states of the mails in :findings after their look-up. A look-up queries the provider about a mail whose
-- outcome is `unknown`.
SELECT o.id, o.status, o.provider_message_id
FROM json_each(:findings) j
JOIN outbox o ON o.id = j.value ->> 'id'
