-- Logs the lifting of a suppression, if there is one to lift.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, 'suppression_lifted', recipient_hash, reason, family, :note
FROM suppressions
WHERE recipient_hash = :recipient_hash AND family = :family AND {suppression_in_force}
  AND (:created_at IS NULL OR created_at = :created_at)
