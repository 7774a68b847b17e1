-- Reserves for one Worker the probe of each expired pause in :scopes. A pause suspends sending, typically after a
-- fault, for its `scope`: a kind of mail, a provider, or '*' for all mail. The probe is a single call that tests
-- whether the fault is gone.
--
-- Other Workers stay paused until :probe_ends, when the response is overdue. If this Worker crashes, another can probe
-- from then on.
UPDATE pauses
SET probe_token = :token, until = :probe_ends
WHERE scope IN (SELECT value FROM json_each(:scopes))
  AND until <= :now
  -- The Worker needs a mail to test with: one that it has locked with :token, and that the pause applies to.
  AND EXISTS (
    SELECT 1
    FROM outbox o
    WHERE o.claim_token = :token AND pauses.scope IN ('*', o.family, 'provider:' || o.provider)
  )
