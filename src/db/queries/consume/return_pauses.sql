-- Gives back a probe that has proved nothing, so that the next mail may probe. The claim keeps the probe while it holds
-- a mail of the pause's scope, or if the provider was called for one of these mails: the settle evaluates that answer.
UPDATE pauses SET probe_token = NULL, until = :now
WHERE probe_token = :token
  AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.claim_token = :token AND pauses.scope IN ('*', o.family))
  AND NOT EXISTS (SELECT 1 FROM json_each(:ids) j JOIN outbox o ON o.id = j.value
      JOIN attempts a ON a.outbox_id = o.id AND a.claim_token = :token
    WHERE pauses.scope IN ('*', o.family)
      AND (a.outcome IS NULL OR a.outcome <> 'not_sent' OR a.http_status IS NOT NULL))
