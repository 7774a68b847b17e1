-- Returns the last cause for which the expired mail :id had to wait, to explain why it missed its deadline. That is one
-- of :causes, or the cause with which a consumer scheduled a retry.
SELECT e.cause
FROM outbox o
CROSS JOIN events e ON e.outbox_id = o.id
WHERE o.id = :id
  AND o.status = 'expired'
  AND (
    e.cause IN (SELECT value FROM json_each(:causes)) OR (e.from_status = 'processing' AND e.to_status = 'retry')
  )
ORDER BY e.seq DESC
LIMIT 1
