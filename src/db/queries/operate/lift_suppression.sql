-- Lifts a suppression. The row stays, with the time of the lift: older facts do not bring it back.
UPDATE suppressions
SET lifted_at = :now
WHERE recipient_hash = :recipient_hash AND family = :family AND {suppression_in_force}
  AND (:created_at IS NULL OR created_at = :created_at)
RETURNING recipient_hash, family, reason, until, lifted_at, created_at, outbox_id
