-- A pause that has run out lets this claim through, with a single mail, as long as it holds one. It holds for
-- everybody else until the answer is overdue, so that a worker that dies does not keep it for its whole lease.
UPDATE pauses SET probe_token = :token, until = :probe_ends
WHERE scope IN (SELECT value FROM json_each(:scopes)) AND until <= :now
  AND EXISTS (SELECT 1 FROM outbox o WHERE o.claim_token = :token AND pauses.scope IN ('*', o.family))
