-- The refused mails of one recipient, the latest first.
SELECT app, family, code, count, last_at FROM outbox_refused_mails
WHERE recipient_hash = :recipient_hash
ORDER BY last_at DESC, app, family, code
LIMIT :rows_max
