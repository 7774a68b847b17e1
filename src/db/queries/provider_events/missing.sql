-- Lists the ranges of mails that have vanished from the outbox, as gaps in its sequence numbers. For example, if 7 is
-- followed by 11, then `previous.seq` is 7, `first` is 8 and `last` is 10.
--
-- It reads every row, but only if the daily check of :day `counted` fewer mails than were ever `recorded`.
--
-- Begin after the last mail that was deleted on purpose, because earlier gaps are expected.
WITH start (seq) AS (SELECT coalesce((SELECT highest_seq FROM outbox_deletion WHERE id = 1), 0))
SELECT
  previous.seq + 1 AS first,
  -- If no mail follows, the gap ends at the highest number issued, which is `recorded`.
  coalesce((SELECT min(seq) FROM outbox WHERE seq > previous.seq), day.recorded + 1) - 1 AS last
FROM reconciliations day
CROSS JOIN (SELECT seq FROM start UNION ALL SELECT seq FROM outbox WHERE seq > (SELECT seq FROM start)) AS previous
WHERE day.day = :day
  AND day.recorded > day.counted
  AND previous.seq < day.recorded
  AND NOT EXISTS (SELECT 1 FROM outbox WHERE seq = previous.seq + 1)
ORDER BY previous.seq
LIMIT :rows_max
