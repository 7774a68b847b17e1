-- The letters with these ids that are not adopted yet, refused ones included, up to :bytes_max bytes.
SELECT id, iif(json_valid(intent), CAST(intent AS BLOB), x'') AS intent, seq, edits, created_at
FROM (SELECT l.seq, l.id, l.intent, l.edits, l.created_at,
    sum(length(CAST(l.intent AS BLOB))) OVER (ORDER BY l.seq) AS bytes
  FROM json_each(:ids) j JOIN letterbox l ON l.id = j.value WHERE l.outbox_id IS NULL AND l.intent <> '')
WHERE bytes <= :bytes_max OR bytes = length(CAST(intent AS BLOB))
ORDER BY seq
