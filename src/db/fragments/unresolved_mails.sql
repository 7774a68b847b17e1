-- Query for counting: a row for each mail that may or may not have been sent, and waits for an operator's decision.
--
-- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
SELECT 1 FROM outbox WHERE status = 'unknown' AND resolved_at IS NULL AND seq > 0
