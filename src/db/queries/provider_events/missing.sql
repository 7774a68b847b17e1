-- Lists the gaps in the outbox's sequence numbers, which are mails that have vanished. It reads every row, but only if
-- the reconciliation of :day found mails missing. It begins after the last mail that was deleted on purpose, because
-- earlier gaps are expected. `before` is the number that precedes a gap.
WITH start (seq) AS (SELECT coalesce((SELECT highest_seq FROM outbox_deletion WHERE id = 1), 0))
SELECT
  before.seq + 1 AS first,
  coalesce((SELECT min(seq) FROM outbox WHERE seq > before.seq), day.recorded + 1) - 1 AS last
FROM reconciliations day
CROSS JOIN (SELECT seq FROM start UNION ALL SELECT seq FROM outbox WHERE seq > (SELECT seq FROM start)) AS before
WHERE day.day = :day
  AND day.recorded > day.counted
  AND before.seq < day.recorded
  AND NOT EXISTS (SELECT 1 FROM outbox WHERE seq = before.seq + 1)
ORDER BY before.seq
LIMIT :rows_max
