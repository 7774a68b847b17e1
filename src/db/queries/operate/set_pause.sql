-- Sets an operator's pause of :scope (a family, or '*' for all mail), unless a longer pause is in force. A `strikes`
-- above 0 marks a pause as not lifted.
--
-- `probe_token` is set while a test call checks whether an automatic pause can end. Such a pause is always replaced,
-- and the token is cleared, so that a successful test cannot lift the operator's pause.
--
-- A family is a kind of mail, such as a password reset.
INSERT INTO pauses (scope, reason, until, strikes, set_by, created_at)
VALUES (:scope, :reason, :until, 1, 'operator', :now)
ON CONFLICT (scope) DO UPDATE
SET
  reason = excluded.reason,
  -- Mails may already be scheduled for the end of that test call, so the end never moves earlier.
  until = max(until, excluded.until),
  strikes = 1, set_by = 'operator', probe_token = NULL,
  created_at = iif(until > :now, created_at, :now)
WHERE until < excluded.until OR probe_token IS NOT NULL
