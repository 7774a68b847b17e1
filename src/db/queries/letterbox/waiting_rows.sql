-- The oldest waiting letters, up to :rows_max rows and :bytes_max bytes. A text that is not JSON is returned empty.
SELECT id, iif(json_valid(intent), CAST(intent AS BLOB), x'') AS intent, seq, edits, created_at
FROM (SELECT seq, id, intent, edits, created_at, sum(length(CAST(intent AS BLOB))) OVER (ORDER BY seq) AS bytes
  FROM letterbox INDEXED BY letterbox_waiting WHERE closed_at IS NULL AND seq > 0
    AND length(CAST(id AS BLOB)) = length(id)
  ORDER BY seq LIMIT :rows_max)
WHERE bytes <= :bytes_max OR bytes = length(CAST(intent AS BLOB))
ORDER BY seq
