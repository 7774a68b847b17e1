-- The mails that these keys of Resend's API find, unless the keys have expired.
SELECT o.id, o.fingerprint, o.recipient_hash
FROM json_each(:intents) j CROSS JOIN outbox o ON o.id = {known_mail}
WHERE o.created_at > :recorded_until
ORDER BY j.key
