-- Counts the due and unclaimed mails by family, for the queue statistics. It considers only the :rows_max unfinished
-- mails that the relay checks first.
--
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `owed_since` is when a mail became due.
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
