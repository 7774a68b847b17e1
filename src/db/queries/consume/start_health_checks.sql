-- Chooses the paused providers (among :scopes) that the relay (the job that runs every minute) will now test with a
-- health check, to see whether they have recovered. Each pause is reserved for this run (:token) and extended to
-- :probe_ends, so that nobody else tests it meanwhile.
UPDATE pauses
SET probe_token = :token, until = :probe_ends
WHERE scope IN (SELECT value FROM json_each(:scopes))
  -- `strikes` is 0 if an operator has already lifted the pause.
  AND strikes > 0
  -- `mail_probes_at` is set if a health check may miss the fault. From that time on, a real mail is the test instead.
  -- The fallback provider (:standby) gets no mail while the others work, so it is always checked.
  AND (coalesce(mail_probes_at > :now, 1) OR scope = :standby)
  -- Either this statement is being repeated, or the pause has expired and no mail is waiting to be the test.
  AND (
    probe_token = :token
    OR (
      until <= :now
      AND NOT EXISTS (
        SELECT 1
        FROM outbox INDEXED BY outbox_tries
        WHERE status = 'retry' AND next_attempt_at = pauses.until AND cause = 'provider_down'
      )
    )
  )
-- `is_proof` is whether a passing check is enough to end the pause.
RETURNING scope, coalesce(mail_probes_at <= :now, 1) AS is_proof
