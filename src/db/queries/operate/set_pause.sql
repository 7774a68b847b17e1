-- Sets an operator's pause. A probe in flight goes on, but its answer lifts nothing. Other mails may sleep until the
-- probe's end, so the pause does not end before that.
INSERT INTO pauses (scope, reason, until, strikes, set_by, created_at)
VALUES (:scope, :reason, :until, 1, 'operator', :now)
ON CONFLICT (scope) DO UPDATE SET
  reason = excluded.reason, until = max(until, excluded.until), strikes = 1, set_by = 'operator', probe_token = NULL,
  created_at = iif(until > :now, created_at, :now)
WHERE until < excluded.until OR probe_token IS NOT NULL
