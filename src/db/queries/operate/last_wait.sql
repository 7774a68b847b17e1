-- Explains why the expired mail :id missed its deadline, by returning the last reason for which it had to wait. That is
-- one of :causes (all codes for waiting, such as a pause), or the cause with which a Worker scheduled a retry.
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
