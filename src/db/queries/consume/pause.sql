-- Pauses sending after a provider fault, like a circuit breaker. Each of :scopes is a kind of mail, a provider, or '*'
-- for all mail.
--
-- Example, if :waits is [1000, 5000]: the first failure pauses sending for 1 second. Then one Worker makes a test call,
-- the probe. If that fails, this statement runs again and pauses for 5 seconds, as it does after each further failure.
-- `strikes` counts these failures.
--
-- A full pause stops all mail of its scope, and a partial one only bulk mail and retries. A scope has one row, so the
-- new pause may meet an existing one, and the final WHERE decides whether it overwrites that. {is_partial_pause}
-- describes the existing pause, and :new_is_partial the new one.
--
-- A probe is either a real mail or a health check, which sends nothing. :mail is the id of the mail that hit the fault,
-- or NULL if a health check did. Two columns later decide when a real mail must be the probe:
--
-- - `mail_probes_at` is a fixed time for that. It is set only if a health check may miss this fault.
-- - `mail_failed_at` is when a real mail last failed. Long after that, another is tried even if health checks still
--   fail, because the health check alone may be broken.
INSERT INTO pauses (scope, reason, until, strikes, created_at, outbox_id, mail_probes_at, mail_failed_at)
SELECT value, :reason, :now + (:waits ->> 0), 1, :now, :mail, :mail_probes_at, :now
FROM json_each(:scopes)
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (scope) DO UPDATE
SET
  reason = :reason, set_by = 'system', probe_token = NULL,
  mail_failed_at = iif(:mail IS NULL, mail_failed_at, :now),
  outbox_id = coalesce(:mail, outbox_id),
  mail_probes_at = :mail_probes_at,
  -- A fault of the same sort as the last `continues` the existing pause: it adds a strike and takes the next wait, or
  -- the last one ('$[#-1]') if none is left. Any other fault starts again with one strike and the first wait.
  (strikes, until, created_at) = (
    SELECT
      iif(continues, strikes + 1, 1),
      :now + coalesce(:waits ->> iif(continues, strikes, 0), :waits ->> '$[#-1]'),
      iif(continues, created_at, :now)
    FROM (SELECT {fault_continues_pause} AS continues)
  )
WHERE CASE
  -- If this Worker (:token) made the probe, its failure always renews the pause.
  WHEN probe_token = :token THEN true
  -- A partial pause gives way to a full one at once.
  WHEN {is_partial_pause} AND NOT :new_is_partial THEN true
  -- Other failures count only once the pause has expired, so that simultaneous ones are one strike.
  WHEN until > :now THEN false
  -- Any failure renews an expired partial pause.
  WHEN {is_partial_pause} THEN true
  -- What remains is an expired full pause, which a partial one must not weaken. Nor is it renewed if an operator has
  -- lifted it (`strikes` is 0), because a failed call other than the probe began before the lift.
  ELSE NOT :new_is_partial AND strikes > 0
END
