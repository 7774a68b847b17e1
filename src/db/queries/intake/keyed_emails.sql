-- The mails that these keys of Resend's API find, unless the keys have expired.
SELECT o.id, o.fingerprint, o.recipient_hash, iif(o.cause IN ('recipient_limit', 'app_limit'), o.cause, NULL) AS cause
FROM json_each(:intents) j CROSS JOIN outbox o ON o.id = {known_mail}
WHERE o.created_at > :recorded_until
ORDER BY j.key
