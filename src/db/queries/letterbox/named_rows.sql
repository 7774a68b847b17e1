-- An app can request a mail by inserting a row into the table `letterbox`, within its own transaction. This statement
-- reads the rows :ids, to turn them into mails. It skips those that already have a mail (`outbox_id`) or whose request
-- has been erased, but includes those that were refused before.
--
-- `intent` is the request as JSON, and is returned empty if invalid. `seq` and `edits` let a later statement detect
-- that the row has changed since.
SELECT id, iif(json_valid(intent), CAST(intent AS BLOB), x'') AS intent, seq, edits, created_at
FROM (
  SELECT
    l.seq, l.id, l.intent, l.edits, l.created_at,
    sum(length(CAST(l.intent AS BLOB))) OVER (ORDER BY l.seq) AS bytes
  FROM json_each(:ids) j
  JOIN letterbox l ON l.id = j.value
  WHERE l.outbox_id IS NULL AND l.intent <> ''
)
-- `bytes` is a running total. The first row is returned whatever its size.
WHERE bytes <= :bytes_max OR bytes = length(CAST(intent AS BLOB))
ORDER BY seq
