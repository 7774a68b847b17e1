-- Counts by family (kind of mail) the mails that are due and not being sent, for the queue statistics. It considers
-- only the first :rows_max unfinished mails (`open_mails`).
--
-- - `relay_at` is the time of a mail's next periodic check. It is set only while the mail is waiting or being sent.
-- - `owed_since` is when a mail became due.
-- - `due_since` is when its next attempt is due, which is later after a failure.
SELECT family, count(*) AS ready, min(owed_at) AS since
FROM (
  SELECT family, status, owed_since AS owed_at, due_since AS due_at
  FROM open_mails
  ORDER BY relay_at, seq
  LIMIT :rows_max
) AS open
WHERE status <> 'processing' AND due_at <= :now
GROUP BY family
ORDER BY since, family
