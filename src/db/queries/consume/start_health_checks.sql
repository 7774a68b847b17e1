-- Makes a tick the prober of the providers' expired pauses. A mail that has no other provider and is due probes in its
-- place: a health check that fails for its own sake must not keep that mail back.
UPDATE pauses SET probe_token = :token, until = :probe_ends
WHERE scope IN (SELECT value FROM json_each(:scopes))
  AND (probe_token = :token OR (until <= :now AND NOT EXISTS (SELECT 1 FROM outbox INDEXED BY outbox_tries
    WHERE status = 'retry' AND next_attempt_at = pauses.until AND cause = 'provider_down')))
RETURNING scope, strikes = 0 OR mail_probes_at IS NULL AS is_proof
