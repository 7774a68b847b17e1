-- Chooses the paused providers (among :scopes) that the relay (the job that runs every minute) will now test with a
-- health check, to see whether they have recovered. Each pause is reserved for this run (:token) and extended to
-- :probe_ends, so that nobody else tests it meanwhile.
UPDATE pauses
SET probe_token = :token, until = :probe_ends
WHERE scope IN (SELECT value FROM json_each(:scopes))
  -- `strikes` is 0 if an operator has already lifted the pause.
  AND strikes > 0
  -- A health check sends no mail, so it can miss some faults. For those, `mail_probes_at` is the time at which checks
  -- stop and a real mail becomes the test. The fallback provider (:standby) gets no mail while the others work, so its
  -- checks continue after that time.
  AND (coalesce(mail_probes_at > :now, 1) OR scope = :standby)
  -- Either this statement is being repeated, or the pause has expired and no mail is waiting to be the test.
  AND (
    probe_token = :token
    OR (
      until <= :now
      AND NOT EXISTS (
        -- A mail that waits to be the test is due exactly when the pause expires.
        SELECT 1
        FROM outbox INDEXED BY outbox_tries
        WHERE status = 'retry' AND next_attempt_at = pauses.until AND cause = 'provider_down'
      )
    )
  )
-- `is_proof` is whether a passing check ends the pause. That is so if a check can detect the fault (`mail_probes_at` is
-- NULL), or if the fallback provider is past that time, since no mail will come to test it.
RETURNING scope, coalesce(mail_probes_at <= :now, 1) AS is_proof
