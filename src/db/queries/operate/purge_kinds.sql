-- Counts the mails that purge.sql is about to cancel, by family and state. A purge is an operator's cancellation of
-- many mails. :waiting and :dead select waiting mails and dead letters.
--
-- `doubts` counts the attempts that the provider may have accepted.
SELECT family, iif(status = 'dead_letter', status, 'waiting') AS was, count(*) AS count
FROM (
  SELECT o.id, o.status, o.family
  FROM json_each(:ids) j
  CROSS JOIN outbox o ON o.id = j.value
  WHERE status IN ('pending', 'enqueued', 'retry', 'dead_letter')
    AND doubts = 0
    AND {may_end_alone}
    AND iif(status = 'dead_letter', :dead, :waiting)
)
GROUP BY 1, 2
ORDER BY count DESC, 1, 2
