-- Reads the suppressions of all recipients of the mails :ids and of the mails that the claim :token holds. Rust decides
-- which of them apply.
--
-- From `spares_from` on, a suppression lets `requested` families, such as password resets, through.
SELECT DISTINCT s.recipient_hash, s.family, s.until, s.lifted_at, s.spares_from, s.complained_about
FROM outbox o
LEFT JOIN outbox_recipients r ON r.outbox_id = o.id
JOIN suppressions s ON s.recipient_hash = coalesce(r.recipient_hash, o.recipient_hash)
WHERE o.id IN (SELECT value FROM json_each(:ids)) OR o.claim_token = :token
