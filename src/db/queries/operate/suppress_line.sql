-- Logs that an operator suppresses a recipient (blocks mail to their address) until :until. The log's column `result`
-- holds the family (kind of mail) that is blocked. Nothing is logged if the suppression in force lasts at least as
-- long, because nothing changes then.
--
-- - From `spares_from` on, a suppression allows mail that the person asks for, such as password resets.
-- - `was` records the state before the operation.
-- - 9223372036854775807, the largest integer, stands for "no end".
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT
  :now, :operator, :action, :recipient_hash,
  (
    SELECT reason
    FROM suppressions
    -- {suppression_in_force} is true if the suppression has neither expired nor been lifted.
    WHERE recipient_hash = :recipient_hash AND family = :family AND {suppression_in_force}
  ),
  :family, :note
WHERE NOT EXISTS (
  SELECT 1
  FROM suppressions
  WHERE recipient_hash = :recipient_hash
    AND family = :family
    AND {suppression_in_force}
    -- The left side is when the existing suppression stops blocking everything.
    AND coalesce(spares_from, until, 9223372036854775807) >= coalesce(:until, 9223372036854775807)
)
