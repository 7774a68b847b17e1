-- Reads why each recipient of the mail :id is or was suppressed. Rust decides which suppression stops the mail.
SELECT s.recipient_hash, s.family, s.reason
FROM outbox_people o
CROSS JOIN suppressions s ON s.recipient_hash = o.recipient_hash
WHERE o.id = :id
