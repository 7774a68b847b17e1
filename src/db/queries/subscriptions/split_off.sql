-- Runs before an unsubscription from one family is lifted. If the recipient has left all families with a link at once,
-- this gives that family a row of its own. Once that is lifted, it frees the family, and no other.
--
-- {subscriber} is one row with the recipient and the family.
INSERT INTO suppressions (recipient_hash, family, reason, until, created_at, fact_at)
SELECT s.recipient_hash, subscriber.family, s.reason, s.until, s.created_at, s.fact_at
FROM {subscriber} subscriber
CROSS JOIN suppressions s ON s.recipient_hash = subscriber.recipient_hash AND s.family = 'with-unsubscribe'
WHERE s.reason = 'unsubscribed' AND {suppression_in_force}
-- It replaces only a block that has run out.
ON CONFLICT (recipient_hash, family) DO UPDATE
SET reason = excluded.reason, until = excluded.until, created_at = excluded.created_at, outbox_id = NULL
WHERE lifted_at IS NULL AND until <= :now
