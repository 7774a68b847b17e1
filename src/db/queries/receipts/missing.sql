-- The gaps in the outbox's sequence numbers. It reads every row, but only if the day's figures show missing rows.
SELECT before.seq + 1 AS first,
  coalesce((SELECT min(seq) FROM outbox WHERE seq > before.seq), day.recorded + 1) - 1 AS last
FROM reconciliations day CROSS JOIN (SELECT 0 AS seq UNION ALL SELECT seq FROM outbox WHERE seq > 0) AS before
WHERE day.day = :day AND day.recorded > day.counted AND before.seq < day.recorded
  AND NOT EXISTS (SELECT 1 FROM outbox WHERE seq = before.seq + 1)
ORDER BY before.seq
LIMIT :rows_max
