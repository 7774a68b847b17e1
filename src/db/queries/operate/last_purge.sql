-- The selection of this operator's last purge, if that has this note and is among the newest lines of the log.
SELECT selection
FROM (SELECT note, selection FROM operator_log
  WHERE seq > (SELECT max(seq) FROM operator_log) - :lines_max AND action = 'purged' AND operator = :operator
  ORDER BY seq DESC LIMIT 1) AS newest
WHERE note = :note AND selection IS NOT NULL
