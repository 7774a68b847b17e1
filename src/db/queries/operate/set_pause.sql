-- Sets an operator's pause of :scope (a family, or '*' for all mail), unless a longer pause is in force.
--
-- A running probe (a test call that could end the existing pause) loses its token, so its response lifts nothing. Mails
-- may already be waiting until that probe's end, so the pause does not end before then.
INSERT INTO pauses (scope, reason, until, strikes, set_by, created_at)
VALUES (:scope, :reason, :until, 1, 'operator', :now)
ON CONFLICT (scope) DO UPDATE
SET
  reason = excluded.reason,
  until = max(until, excluded.until),
  strikes = 1, set_by = 'operator', probe_token = NULL,
  created_at = iif(until > :now, created_at, :now)
WHERE until < excluded.until OR probe_token IS NOT NULL
