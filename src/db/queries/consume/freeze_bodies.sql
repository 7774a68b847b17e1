-- Stores the bodies of new provider requests, so that every attempt sends the same bytes. A body is stored only if
-- freeze.sql has linked a mail of the claim :token to it.
--
-- A text too long for the JSON list is passed as :long_text.
INSERT INTO provider_requests (id, mails, body, created_at)
SELECT b.value ->> 'id', b.value ->> 'mails', coalesce(b.value ->> 'text', :long_text), :now
FROM json_each(:bodies) b
WHERE EXISTS (SELECT 1 FROM outbox o WHERE o.request_id = b.value ->> 'id' AND o.claim_token = :token)
ON CONFLICT (id) DO NOTHING
