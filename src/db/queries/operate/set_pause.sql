-- A probe that is under way goes on: its answer no longer lifts anything. Until the probe's end others may
-- sleep, so that the pause is no shorter.
INSERT INTO pauses (scope, reason, until, strikes, set_by, created_at)
VALUES (:scope, :reason, :until, 1, 'operator', :now)
ON CONFLICT (scope) DO UPDATE SET
  reason = excluded.reason, until = max(until, excluded.until), strikes = 1, set_by = 'operator', probe_token = NULL,
  created_at = iif(until > :now, created_at, :now)
WHERE until < excluded.until OR probe_token IS NOT NULL
