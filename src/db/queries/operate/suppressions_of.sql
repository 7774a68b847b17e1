-- Lists every suppression (a block on mail to an address) that a recipient has or had. There is at most one for each
-- family.
SELECT recipient_hash, family, reason, until, lifted_at, created_at, outbox_id, spares_from, complained_about
FROM suppressions
WHERE recipient_hash = :recipient_hash
ORDER BY family
