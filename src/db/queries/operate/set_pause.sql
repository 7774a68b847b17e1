-- Sets an operator's pause of :scope, which is one kind of mail or '*' for all mail. If the scope is paused already,
-- the pause that ends later wins.
--
-- The exception is a pause for which a test call is checking whether sending works again (`probe_token` is set). It is
-- always replaced, and the token is cleared, so that a successful test cannot lift the operator's pause.
INSERT INTO pauses (scope, reason, until, strikes, set_by, created_at)
-- A `strikes` of 1 puts the pause in force, while 0 would mean "lifted".
VALUES (:scope, :reason, :until, 1, 'operator', :now)
ON CONFLICT (scope) DO UPDATE
SET
  reason = excluded.reason,
  -- Mails may already be scheduled for the end of that test call, so the end never moves earlier.
  until = max(until, excluded.until),
  strikes = 1, set_by = 'operator', probe_token = NULL,
  created_at = iif(until > :now, created_at, :now)
WHERE until < excluded.until OR probe_token IS NOT NULL
