-- Reserves the expired pauses of providers (:scopes) for the relay run :token, which then tests each provider with a
-- health check. `is_proof` is whether a passing check proves that the fault is gone.
--
-- `strikes` counts a pause's consecutive failures, and is 0 once an operator has lifted the pause.
UPDATE pauses
SET probe_token = :token, until = :probe_ends
WHERE scope IN (SELECT value FROM json_each(:scopes))
  AND strikes > 0
  -- From `mail_probes_at` on, a real mail tests the provider instead. The :standby provider gets no mail while the
  -- others work, so it is always checked.
  AND (coalesce(mail_probes_at > :now, 1) OR scope = :standby)
  -- If a mail is waiting for the pause to expire, the test is left to that mail.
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
RETURNING scope, coalesce(mail_probes_at <= :now, 1) AS is_proof
