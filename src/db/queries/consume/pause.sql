-- Pauses sending after a provider fault, like a circuit breaker. Each of :scopes is a kind of mail, a provider, or '*'
-- for all mail.
--
-- Example, if :waits is [1000, 5000]: the first failure pauses sending for 1 second. Then one Worker makes a test call,
-- the probe. If that fails, this statement runs again and pauses for 5 seconds, as it does after each further failure.
-- `strikes` counts these failures.
--
-- A full pause stops all mail of its scope, and a partial one only bulk mail and retries. {is_partial_pause} tests the
-- existing pause.
--
-- :mail is the mail that hit the fault, or NULL if a health check did. From :mail_probes_at on, the probe is a real
-- mail instead of a health check. `mail_failed_at` is kept so that a real mail is also tried if none has been for long.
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
  -- If the failure `continues` the existing pause, take the next wait, or the last ('$[#-1]'). Otherwise start afresh.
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
  -- A full pause is renewed only by a full one, and not if an operator has lifted it (`strikes` is 0), because the
  -- failed call began before the lift.
  ELSE NOT :new_is_partial AND strikes > 0
END
