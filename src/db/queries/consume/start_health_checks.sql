-- Runs every minute, and chooses the paused providers (among :scopes) to test with a health check. Each pause is
-- reserved for this run (:token) and extended to :probe_ends, so that nobody else tests it meanwhile.
--
-- A health check sends no mail, so it cannot detect every fault. `mail_probes_at` says what the check is worth:
--
-- - NULL: it can detect this fault, so passing it ends the pause (`can_end_pause`).
-- - In the future: it may miss the fault. It runs, but passing it proves nothing.
-- - In the past: checks stop, and a real mail is the test. The exception is the fallback provider (:standby), which
--   gets no mail while the others work. Its checks go on, and now count as proof.
UPDATE pauses
SET probe_token = :token, until = :probe_ends
WHERE scope IN (SELECT value FROM json_each(:scopes))
  -- `strikes` is 0 if an operator has already lifted the pause.
  AND strikes > 0
  -- Checks have not stopped for this provider.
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
RETURNING scope, coalesce(mail_probes_at <= :now, 1) AS can_end_pause
