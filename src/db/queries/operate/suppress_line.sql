-- Logs a suppression, with the reason of the one in force; the result is the family. Nothing is logged if the one in
-- force lasts as long, because nothing changes then.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, :recipient_hash,
  (SELECT reason FROM suppressions
    WHERE recipient_hash = :recipient_hash AND family = :family AND {suppression_in_force}),
  :family, :note
WHERE NOT EXISTS (SELECT 1 FROM suppressions
  WHERE recipient_hash = :recipient_hash AND family = :family AND {suppression_in_force}
    AND coalesce(spares_from, until, 9223372036854775807) >= coalesce(:until, 9223372036854775807))
