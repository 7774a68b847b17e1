-- Lets the claim :token probe the expired pauses of :scopes, if it holds a mail that they cover. A probe is a single
-- call that tests whether a pause can end. The pause holds for all other claims until :probe_ends, when the response is
-- overdue, so a crashed Worker does not block the next probe for its whole lease.
UPDATE pauses
SET probe_token = :token, until = :probe_ends
WHERE scope IN (SELECT value FROM json_each(:scopes))
  AND until <= :now
  AND EXISTS (
    SELECT 1
    FROM outbox o
    WHERE o.claim_token = :token AND pauses.scope IN ('*', o.family, 'provider:' || o.provider)
  )
