-- Logs that an operator suppresses a recipient, with the family as the result. Nothing is logged if the suppression in
-- force lasts at least as long, because nothing changes then.
--
-- - From `spares_from` on, a suppression lets `requested` families, such as password resets, through.
-- - `was` records the state before the operation.
-- - 9223372036854775807, the largest integer, stands for "no end".
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT
  :now, :operator, :action, :recipient_hash,
  (
    SELECT reason
    FROM suppressions
    WHERE recipient_hash = :recipient_hash AND family = :family AND {suppression_in_force}
  ),
  :family, :note
WHERE NOT EXISTS (
  SELECT 1
  FROM suppressions
  WHERE recipient_hash = :recipient_hash
    AND family = :family
    AND {suppression_in_force}
    AND coalesce(spares_from, until, 9223372036854775807) >= coalesce(:until, 9223372036854775807)
)
