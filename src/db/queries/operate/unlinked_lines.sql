-- The lines of the operator log that are not in the hash chain yet, preceded by the last one that is.
SELECT seq, at, operator, action, subject, was, result, selection, note, chain
FROM operator_log
WHERE seq >= (SELECT coalesce((SELECT max(seq) FROM operator_log WHERE seq < first.seq), first.seq)
  FROM (SELECT min(seq) AS seq FROM operator_log WHERE chain IS NULL) AS first)
ORDER BY seq
LIMIT :rows_max
