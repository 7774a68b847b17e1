-- Writes a line into the operator log for each mail that purge.sql is about to cancel. A purge is an operator's
-- cancellation of many mails. :waiting and :dead select waiting mails and dead letters.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note, selection)
SELECT :now, :operator, 'purged', chosen.id, chosen.status, 'canceled', :note, :selection
FROM (
  SELECT o.id, o.status, o.family
  FROM json_each(:ids) j
  CROSS JOIN outbox o ON o.id = j.value
  WHERE status IN ('pending', 'enqueued', 'retry', 'dead_letter')
    AND doubts = 0
    AND {may_end_alone}
    AND iif(status = 'dead_letter', :dead, :waiting)
) AS chosen
