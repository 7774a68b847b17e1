-- An app can request a mail by inserting a row into the table `letterbox`, within its own transaction. This statement
-- returns a row if any such request still waits to be turned into a mail.
--
-- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
SELECT 1 AS waiting
FROM letterbox INDEXED BY letterbox_waiting
WHERE closed_at IS NULL AND seq > 0
LIMIT 1
