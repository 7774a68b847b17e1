-- Finds the mails recorded under the idempotency keys of :intents. This statement serves the Resend-compatible API
-- (`/emails`). The keys of mails recorded up to :recorded_until have expired.
SELECT
  o.id, o.fingerprint, o.recipient_hash,
  iif(o.cause IN ('recipient_limit', 'app_limit'), o.cause, NULL) AS cause
FROM json_each(:intents) j
CROSS JOIN outbox o ON o.id = {known_mail}
WHERE o.created_at > :recorded_until
ORDER BY j.key
