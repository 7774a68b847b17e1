-- Stores the hash chain of these lines. A line's hash is never overwritten.
UPDATE operator_log
SET chain = links.value
FROM json_each(:links) links
WHERE operator_log.seq = CAST(links.key AS INTEGER) AND operator_log.chain IS NULL
