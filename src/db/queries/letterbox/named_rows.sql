-- Reads the letterbox rows :ids that have no mail yet, including refused ones. The letterbox is a table into which apps
-- write intents (requests for a mail) in their own transactions. Invalid JSON is returned empty.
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
