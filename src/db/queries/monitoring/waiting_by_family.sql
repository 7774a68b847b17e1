-- Due and unclaimed mails by family, among the :rows_max open mails that the relay looks at first.
SELECT family, count(*) AS ready, min(owed_at) AS since
FROM (
  SELECT family, status, owed_since AS owed_at, due_since AS due_at FROM open_mails
  ORDER BY relay_at, seq LIMIT :rows_max) AS open
WHERE status <> 'processing' AND due_at <= :now
GROUP BY family
ORDER BY since, family
