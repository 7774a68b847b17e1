-- Measures, for the metrics, how long the newest :rows_max sends took in ms: from the event `claimed`, when a Worker
-- picked the mail up, to the event `settled`, when it was sent or failed. The result is NULL if the first event has
-- been deleted.
--
-- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
SELECT settled.at - (
  SELECT claimed.at
  FROM events claimed
  WHERE claimed.outbox_id = settled.outbox_id AND claimed.seq < settled.seq AND claimed.to_status = 'processing'
  ORDER BY claimed.seq DESC
  LIMIT 1
) AS ms
FROM events settled INDEXED BY events_settled
WHERE from_status = 'processing' AND to_status IN ('sent', 'failed') AND seq > 0
ORDER BY seq DESC
LIMIT :rows_max
