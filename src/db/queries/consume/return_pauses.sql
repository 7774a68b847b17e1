-- A probe that has proved nothing is given back: the next mail may try. It is kept while the claim holds its
-- mail, and where one of these mails was called: the settle says what that answer means.
UPDATE pauses SET probe_token = NULL, until = :now
WHERE probe_token = :token
  AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.claim_token = :token AND pauses.scope IN ('*', o.family))
  AND NOT EXISTS (SELECT 1 FROM json_each(:ids) j JOIN outbox o ON o.id = j.value
      JOIN attempts a ON a.outbox_id = o.id AND a.claim_token = :token
    WHERE pauses.scope IN ('*', o.family)
      AND (a.outcome IS NULL OR a.outcome <> 'not_sent' OR a.http_status IS NOT NULL))
