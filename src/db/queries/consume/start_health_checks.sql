-- Runs every minute, and chooses the paused providers (among :scopes) to test with a health check. Each pause is
-- reserved for this run (:token) and extended to :probe_ends, so that nobody else tests it meanwhile.
--
-- A health check sends no mail, so it cannot detect every fault. A failed check always renews the pause. Whether a
-- passed one ends it depends on the pause's `mail_probes_at`:
--
-- - NULL: a check would detect this fault, so passing ends the pause.
-- - In the future: a check may miss this fault. It still runs, but cannot end the pause.
-- - Reached: checks stop, and a real mail is the test. But the fallback provider gets no mail while the others work, so
--   its checks go on, and can now end the pause.
UPDATE pauses
SET probe_token = :token, until = :probe_ends
WHERE scope IN (SELECT value FROM json_each(:scopes))
  -- `strikes` is 0 if an operator has already lifted the pause.
  AND strikes > 0
  AND (mail_probes_at IS NULL OR mail_probes_at > :now OR scope = :fallback_scope)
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
RETURNING scope, (mail_probes_at IS NULL OR mail_probes_at <= :now) AS can_end_pause
