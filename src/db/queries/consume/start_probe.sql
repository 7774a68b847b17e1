-- Makes this claim the prober of expired pauses, if it holds a mail of their scope. It may send one mail. The pause
-- holds for all other claims until the answer is overdue, so a Worker that dies does not block it for its whole lease.
UPDATE pauses SET probe_token = :token, until = :probe_ends
WHERE scope IN (SELECT value FROM json_each(:scopes)) AND until <= :now
  AND EXISTS (SELECT 1 FROM outbox o WHERE o.claim_token = :token
    AND pauses.scope IN ('*', o.family, 'provider:' || o.provider))
