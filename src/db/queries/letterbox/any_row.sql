-- Returns a row if the relay has letterbox rows to record as mails. The letterbox is a table into which apps write
-- intents (requests for a mail) in their own transactions.
--
-- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
SELECT 1 AS waiting
FROM letterbox INDEXED BY letterbox_waiting
WHERE closed_at IS NULL AND seq > 0
LIMIT 1
