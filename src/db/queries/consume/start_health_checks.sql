-- Makes a tick the prober of the providers' expired pauses. It leaves the probe to a mail that waits for it, and to any
-- mail from `mail_probes_at` on. No mail goes to the :standby while the others work, so there the check has to do.
UPDATE pauses SET probe_token = :token, until = :probe_ends
WHERE scope IN (SELECT value FROM json_each(:scopes))
  AND strikes > 0 AND (coalesce(mail_probes_at > :now, 1) OR scope = :standby)
  AND (probe_token = :token OR (until <= :now AND NOT EXISTS (SELECT 1 FROM outbox INDEXED BY outbox_tries
    WHERE status = 'retry' AND next_attempt_at = pauses.until AND cause = 'provider_down')))
RETURNING scope, coalesce(mail_probes_at <= :now, 1) AS is_proof
