-- The suppressions of the recipients of these mails, and of those that a claim holds.
SELECT DISTINCT s.recipient_hash, s.family, s.until, s.lifted_at, s.spares_from, s.complained_about
FROM outbox o LEFT JOIN outbox_recipients r ON r.outbox_id = o.id
  JOIN suppressions s ON s.recipient_hash = coalesce(r.recipient_hash, o.recipient_hash)
WHERE o.id IN (SELECT value FROM json_each(:ids)) OR o.claim_token = :token
