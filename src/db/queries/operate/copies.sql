-- The mails as which a mail was sent again, oldest first.
SELECT id, seq, status, recipient_hash, idempotency_key, created_at
FROM outbox
WHERE copy_of = :id OR resend_of = :id
ORDER BY seq
