-- Reads the suppressions (blocked addresses) for all recipients of the mails :ids, and of the mails that a Worker has
-- claimed with :token. Rust decides which of them apply.
--
-- From the time `spares_from` on, a suppression exempts mail that recipients request themselves, such as password
-- resets, except for the kinds of mail that they reported as spam (`complained_about`).
SELECT DISTINCT s.recipient_hash, s.family, s.until, s.lifted_at, s.spares_from, s.complained_about,
  s.reason = 'unsubscribed' AS is_unsubscription
FROM outbox o
-- A mail with a single recipient has no row in this table.
LEFT JOIN outbox_recipients r ON r.outbox_id = o.id
JOIN suppressions s ON s.recipient_hash = coalesce(r.recipient_hash, o.recipient_hash)
WHERE o.id IN (SELECT value FROM json_each(:ids)) OR o.claim_token = :token
