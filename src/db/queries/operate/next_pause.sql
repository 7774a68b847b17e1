-- Replaces the pause that an operator has just lifted (it ends at :now) with the longest other pause of that scope, if
-- there is one.
--
-- `pauses_behind` holds operators' pauses that take over when the pause in force is lifted.
UPDATE pauses
-- A `strikes` of 0 would mean "lifted", so 1 puts the pause back in force.
SET reason = behind.reason, until = behind.until, created_at = behind.created_at, set_by = 'operator', strikes = 1
FROM (
  SELECT reason, until, created_at
  FROM pauses_behind
  WHERE scope = :scope AND until > :now
  ORDER BY until DESC
  LIMIT 1
) AS behind
-- This matches the row as end_pause.sql has just left it.
WHERE pauses.scope = :scope AND pauses.until = :now AND pauses.probe_token IS NULL
