-- Counts by family the mails that should have gone out, for the queue statistics. It considers only the :rows_max
-- unfinished mails (`open_mails`) that are next in line.
--
-- Example: a mail became due at 09:00, failed, and has its next attempt at 09:05. It counts as `due` `since` 09:00, and
-- from 09:05 on also as `ready`.
SELECT family, sum(is_ready) AS ready, count(*) AS due, coalesce(min(began_at), min(owed_since)) AS since
FROM (
  SELECT family, owed_since, status <> 'processing' AND due_since <= :now AS is_ready, {wait_began_at} AS began_at
  FROM open_mails o
  ORDER BY relay_at, seq
  LIMIT :rows_max
) AS open
WHERE is_ready OR began_at IS NOT NULL
GROUP BY family
ORDER BY since, family
