-- After a lift, puts the longest pause that waited behind the lifted one in its place.
UPDATE pauses
SET reason = behind.reason, until = behind.until, created_at = behind.created_at, set_by = 'operator', strikes = 1
FROM (
  SELECT reason, until, created_at FROM pauses_behind WHERE scope = :scope AND until > :now
  ORDER BY until DESC LIMIT 1) AS behind
WHERE pauses.scope = :scope AND pauses.until = :now AND pauses.probe_token IS NULL
