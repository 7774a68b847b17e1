-- Why an expired mail last had to wait: for one of the :causes of waiting, or for another attempt.
SELECT e.cause FROM outbox o CROSS JOIN events e ON e.outbox_id = o.id
WHERE o.id = :id AND o.status = 'expired' AND (e.cause IN (SELECT value FROM json_each(:causes))
  OR (e.from_status = 'processing' AND e.to_status = 'retry'))
ORDER BY e.seq DESC LIMIT 1
