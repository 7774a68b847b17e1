-- Expression: when an attempt last ended a mail as sent or failed, or NULL. It shows that a provider was responding
-- then.
--
-- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
(
  SELECT at
  FROM events INDEXED BY events_settled
  WHERE from_status = 'processing' AND to_status IN ('sent', 'failed') AND seq > 0
  ORDER BY seq DESC
  LIMIT 1
)
