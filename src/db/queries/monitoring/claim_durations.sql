-- Returns, for the metrics, how many ms passed between a consumer claiming a mail and the mail being sent or failing
-- (the event `s`), for the newest :rows_max such mails. It is NULL if the claim's event has been pruned.
--
-- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
SELECT s.at - (
  SELECT claimed.at
  FROM events claimed
  WHERE claimed.outbox_id = s.outbox_id AND claimed.seq < s.seq AND claimed.to_status = 'processing'
  ORDER BY claimed.seq DESC
  LIMIT 1
) AS ms
FROM events s INDEXED BY events_settled
WHERE from_status = 'processing' AND to_status IN ('sent', 'failed') AND seq > 0
ORDER BY seq DESC
LIMIT :rows_max
