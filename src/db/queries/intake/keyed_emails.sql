-- Finds the mails that an earlier request to the Resend-compatible API (`/emails`) stored under the same idempotency
-- key, so that a repetition gets the original response. Each item of the JSON list :intents is one `requested` mail.
-- Keys last a day, so :recorded_until is a day ago.
--
-- {mail_by_key} is the id of the stored mail with the same deduplication key as `requested`, or NULL.
SELECT
  o.id, o.fingerprint, o.recipient_hash,
  -- The cause is returned only if the recipient's limit has stopped the mail, or the app's daily quota delays it.
  iif(o.cause IN ('recipient_limit', 'app_limit'), o.cause, NULL) AS cause
FROM json_each(:intents) requested
CROSS JOIN outbox o ON o.id = {mail_by_key}
WHERE o.created_at > :recorded_until
ORDER BY requested.key
