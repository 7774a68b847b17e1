-- Counts, by family (kind of mail) and state, the mails among :ids that purge.sql is about to cancel for an operator.
-- The flags :waiting and :dead say whether to include waiting mails and dead letters (unsent mails that wait for an
-- operator).
--
-- `doubts` counts the attempts that the provider may have accepted.
SELECT family, iif(status = 'dead_letter', status, 'waiting') AS was, count(*) AS count
FROM (
  SELECT o.id, o.status, o.family
  FROM json_each(:ids) j
  CROSS JOIN outbox o ON o.id = j.value
  WHERE status IN ('pending', 'enqueued', 'retry', 'dead_letter')
    AND doubts = 0
    -- {may_end_alone} is true unless the mail is in a batch request that the provider may have accepted.
    AND {may_end_alone}
    AND iif(status = 'dead_letter', :dead, :waiting)
)
GROUP BY 1, 2
ORDER BY count DESC, 1, 2
