-- Pauses sending after a provider fault, or extends an existing pause, like a circuit breaker. Each of :scopes is a
-- kind of mail, a provider, or '*' for all mail. When a pause expires, one Worker (`probe_token`) makes a test call,
-- the probe. If that fails, this statement runs again.
--
-- - `strikes` counts consecutive failures, and is 0 after an operator has lifted the pause.
-- - :waits lists the pause's length in ms for the first failure, the second, and so on. Its last item repeats.
-- - :mail is the mail that hit the fault, or NULL for a health check.
-- - From :mail_probes_at on, the probe is a real mail instead of a health check.
-- - :is_full is false if the new pause is partial: it stops only bulk mail and retries.
-- - {is_partial_pause} is true if the existing pause is partial.
--
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO pauses (scope, reason, until, strikes, created_at, outbox_id, mail_probes_at, mail_failed_at)
SELECT value, :reason, :now + (:waits ->> 0), 1, :now, :mail, :mail_probes_at, :now
FROM json_each(:scopes)
WHERE true
ON CONFLICT (scope) DO UPDATE
SET
  reason = :reason, set_by = 'system', probe_token = NULL,
  mail_failed_at = iif(:mail IS NULL, mail_failed_at, :now),
  outbox_id = coalesce(:mail, outbox_id),
  mail_probes_at = :mail_probes_at,
  (strikes, until, created_at) = (
    SELECT
      iif(continues, strikes + 1, 1),
      :now + coalesce(:waits ->> iif(continues, strikes, 0), :waits ->> '$[#-1]'),
      iif(continues, created_at, :now)
    -- The existing pause continues if it was automatic and is like the new one: both full or both partial,
    -- and both transient (a reason in :passing) or both lasting. Otherwise the count restarts.
    FROM (
      SELECT set_by = 'system'
        AND {is_partial_pause} <> :is_full
        AND (reason IN (SELECT value FROM json_each(:passing))) = (
          :reason IN (SELECT value FROM json_each(:passing))
        ) AS continues
    )
  )
WHERE
  -- A failed probe always renews the pause.
  probe_token = :token
  -- Any other failure counts only once the pause has expired, so that simultaneous failures are one strike. But:
  -- - A full pause replaces a partial one at once, and a partial pause never replaces a full one.
  -- - A full pause that an operator has lifted is not renewed, because the failed call began before the lift.
  OR iif({is_partial_pause}, :is_full OR until <= :now, :is_full AND until <= :now AND strikes > 0)
