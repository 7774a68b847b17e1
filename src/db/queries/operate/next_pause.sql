-- Replaces each pause that an operator has just lifted with the longest other pause of its scope, if there is one.
-- A pause suspends sending for its scope: a kind of mail, a provider, or '*' for all mail.
--
-- `pauses_behind` holds operators' pauses that take over when the pause in force is lifted.
UPDATE pauses
-- A `strikes` of 0 would mean "lifted", so 1 puts the pause back in force.
SET reason = behind.reason, until = behind.until, created_at = behind.created_at, set_by = 'operator', strikes = 1
FROM (
  -- SQLite takes the other columns from the row with max(until).
  SELECT scope, reason, max(until) AS until, created_at FROM pauses_behind WHERE until > :now GROUP BY scope
) AS behind
-- This matches the row as end_pause.sql has just left it: ending at :now, and with no test call (probe) running.
WHERE pauses.scope = behind.scope AND {is_lifted_with_scope} AND pauses.until = :now AND pauses.probe_token IS NULL
