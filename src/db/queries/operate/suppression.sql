-- Reads a recipient's suppression (a block on mail to an address) for one family, or for all ('*'), even if it has
-- expired or was lifted.
SELECT recipient_hash, family, reason, until, lifted_at, created_at, outbox_id, spares_from, complained_about
FROM suppressions
WHERE recipient_hash = :recipient_hash AND family = :family
