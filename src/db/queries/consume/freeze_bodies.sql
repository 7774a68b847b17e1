-- Stores the bodies of new provider requests before the first attempt, so that every retry sends the same bytes. Each
-- item `b` of :bodies has a request's `id`, its number of `mails` and its body (`text`).
--
-- A `text` too long for the JSON list is left out of it, and passed as :long_text.
INSERT INTO provider_requests (id, mails, body, created_at)
SELECT b.value ->> 'id', b.value ->> 'mails', coalesce(b.value ->> 'text', :long_text), :now
FROM json_each(:bodies) b
-- Store a body only if freeze.sql has just linked it to a mail that this Worker has locked with :token.
WHERE EXISTS (SELECT 1 FROM outbox o WHERE o.request_id = b.value ->> 'id' AND o.claim_token = :token)
ON CONFLICT (id) DO NOTHING
