-- Pauses sending after a provider fault, like a circuit breaker. Each of :scopes is a kind of mail, a provider, or '*'
-- for all mail.
--
-- Example, if :waits is [1000, 5000]: the first failure pauses sending for 1 second. Then one Worker makes a test call,
-- the probe. If that fails, this statement runs again and pauses for 5 seconds, as it does after each further failure.
-- `strikes` counts these failures.
--
-- A full pause stops all mail of its scope, and a partial one only bulk mail and retries. If the scope already has a
-- pause, the final WHERE decides whether the new one overwrites it.
--
-- A probe is either a real mail or a health check, which sends nothing. :mail is the id of the mail that hit the fault,
-- or NULL if a health check did. Health checks can be wrong in two ways, and each has a column:
--
-- - They may pass while mails still fail. For such a fault, `mail_probes_at` is when a real mail becomes the probe.
-- - They may fail while mails would pass. So a real mail is also tried long after the last one failed, which was at
--   `mail_failed_at`.
INSERT INTO pauses (
  scope, reason, until, strikes, created_at, outbox_id, mail_probes_at, mail_failed_at, credentials_hash
)
SELECT value, :reason, :now + (:waits ->> 0), 1, :now, :mail, :mail_probes_at, :now, :credentials_hash
FROM json_each(:scopes)
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (scope) DO UPDATE
SET
  reason = :reason, set_by = 'system', probe_token = NULL,
  -- An error or a rate limit does not show that an earlier fault, such as a used-up quota, is over.
  earlier_reason = CASE
    WHEN strikes = 0 OR set_by = 'operator' THEN NULL
    WHEN reason IN (SELECT value FROM json_each(:transient_reasons)) THEN earlier_reason
    ELSE reason
  END,
  mail_failed_at = iif(:mail IS NULL, mail_failed_at, :now),
  outbox_id = coalesce(:mail, outbox_id),
  mail_probes_at = :mail_probes_at,
  credentials_hash = coalesce(:credentials_hash, credentials_hash),
  -- The fault `continues` an automatic pause if both are partial or both full, and both transient or both lasting. It
  -- then adds a strike and takes the next wait, or the last one ('$[#-1]') if none is left. Any other fault starts
  -- again with one strike and the first wait.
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
  -- An existing partial pause gives way to a new full one at once.
  WHEN {is_partial_pause} AND NOT :new_is_partial THEN true
  -- Other failures count only once the pause has expired, so that simultaneous ones are one strike.
  WHEN until > :now THEN false
  -- Any failure renews an expired partial pause.
  WHEN {is_partial_pause} THEN true
  -- What remains is an expired full pause. This call was no probe, so it began earlier, and is news only if it shows
  -- another sort of fault. A partial pause would weaken the pause, and one that an operator has lifted (`strikes` is 0)
  -- stays lifted.
  ELSE NOT :new_is_partial AND strikes > 0 AND NOT ({fault_continues_pause})
END
