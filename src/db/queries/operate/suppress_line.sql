-- With what was in force already; the result is the family. One that lasts as long stays, and then nothing
-- happened.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, :recipient_hash,
  (SELECT reason FROM suppressions
    WHERE recipient_hash = :recipient_hash AND family = :family AND {suppression_in_force}),
  :family, :note
WHERE NOT EXISTS (SELECT 1 FROM suppressions
  WHERE recipient_hash = :recipient_hash AND family = :family AND {suppression_in_force}
    AND coalesce(until, 9223372036854775807) >= coalesce(:until, 9223372036854775807))
