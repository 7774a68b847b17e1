-- Runs every minute, and chooses the providers (among :scopes) that are due for a health check.
--
-- A failing provider is paused, and its mails go through the fallback provider. The pause does not end just because it
-- expires (`until`): a test, the *probe*, must first show that the provider works. The probe is either a real mail or a
-- health check, which is a request without a recipient and so risks no mail.
--
-- A health check notices a server that is down, but misses a used-up quota. For a fault that it may miss,
-- `mail_probes_at` is the time from which a real mail is to be the probe. The cases are:
--
-- 1. It is NULL. The check runs, and can end the pause.
-- 2. It is in the future. The check cannot end the pause, but still runs, because a failure renews the pause.
-- 3. It has been reached. No check runs, and a real mail is the probe.
-- 4. It has been reached, but the paused provider is the fallback itself (:fallback_scope), which gets no mail while
--    the others work. The check runs and can end the pause, because nothing else would.
--
-- Each chosen pause is reserved for this run (:token) and extended to :probe_ends, so that nobody else probes it.
UPDATE pauses
SET probe_token = :token, until = :probe_ends
WHERE scope IN (SELECT value FROM json_each(:scopes))
  -- `strikes` counts the failures. An operator who lifts the pause sets it to 0, and any mail may then be the probe.
  AND strikes > 0
  -- Cases 1, 2 and 4.
  AND (mail_probes_at IS NULL OR mail_probes_at > :now OR scope = :fallback_scope)
  -- Either this statement is being repeated after a lost response, or the pause has expired and no mail is waiting to
  -- be the probe.
  AND (
    probe_token = :token
    OR (
      until <= :now
      AND NOT EXISTS (
        -- A mail that cannot take the fallback waits to be the probe. It is recognised by its next attempt, which was
        -- scheduled for the very moment at which the pause expires.
        SELECT 1
        FROM outbox INDEXED BY outbox_tries
        WHERE status = 'retry' AND next_attempt_at = pauses.until AND cause = 'provider_down'
      )
    )
  )
-- `can_end_pause` is true in cases 1 and 4.
RETURNING scope, (mail_probes_at IS NULL OR mail_probes_at <= :now) AS can_end_pause
