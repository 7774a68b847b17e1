-- An app can request a mail by inserting a row into the table `letterbox`, within its own transaction. This statement
-- reads the oldest waiting rows, to turn them into mails.
--
-- `intent` is the request as JSON, and is returned empty if invalid. `seq` and `edits` let a later statement detect
-- that the row has changed since.
--
-- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
SELECT id, iif(json_valid(intent), CAST(intent AS BLOB), x'') AS intent, seq, edits, created_at
FROM (
  SELECT seq, id, intent, edits, created_at, sum(length(CAST(intent AS BLOB))) OVER (ORDER BY seq) AS bytes
  FROM letterbox INDEXED BY letterbox_waiting
  WHERE closed_at IS NULL
    AND seq > 0
    -- Skips an id that contains a NUL, which is invalid. The length of a text stops at a NUL, and that of a blob does
    -- not.
    AND length(CAST(id AS BLOB)) = length(id)
  ORDER BY seq
  LIMIT :rows_max
)
-- `bytes` is a running total. The first row is returned whatever its size.
WHERE bytes <= :bytes_max OR bytes = length(CAST(intent AS BLOB))
ORDER BY seq
