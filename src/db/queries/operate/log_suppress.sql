-- Logs that an operator blocks (suppresses) a kind of mail (:family) to a recipient until :until. Nothing is logged if
-- that changes nothing: for example, if the new block ends on Friday and an existing one on Sunday.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT
  :now, :operator, :action, :recipient_hash,
  -- `was`: the reason of the existing block, if any.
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
    -- The existing block stops everything until it begins to allow mail such as password resets (`spares_from`), or
    -- else until its end. The largest integer stands for "no end".
    AND coalesce(spares_from, until, 9223372036854775807) >= coalesce(:until, 9223372036854775807)
)
