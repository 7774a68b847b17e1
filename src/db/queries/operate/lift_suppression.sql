-- Lifts a suppression (a block on mail to an address) for an operator. The row stays, so that an old bounce or import
-- cannot bring the suppression back.
UPDATE suppressions
SET lifted_at = :now
WHERE {suppression_to_lift}
RETURNING recipient_hash, family, reason, until, lifted_at, created_at, outbox_id, spares_from, complained_about
