-- Lifts a suppression (a block on mail to an address) for an operator. The row stays, so that an old bounce or import
-- cannot bring the suppression back. With :created_at, only that very suppression is lifted, never a newer one.
--
-- {suppression_in_force} is true if the suppression has neither expired nor been lifted.
UPDATE suppressions
SET lifted_at = :now
WHERE recipient_hash = :recipient_hash
  AND family = :family
  AND {suppression_in_force}
  AND (:created_at IS NULL OR created_at = :created_at)
RETURNING recipient_hash, family, reason, until, lifted_at, created_at, outbox_id
