-- Writes a line into the operator log for each mail among :ids that purge.sql is about to cancel. The flags :waiting
-- and :dead say whether to include waiting mails and dead letters (unsent mails that wait for an operator).
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `was` records the state before the operation.
-- - `selection` records the operator's filter as JSON, if there was one.
INSERT INTO operator_log (at, operator, action, subject, was, result, note, selection)
SELECT :now, :operator, 'purged', chosen.id, chosen.status, 'canceled', :note, :selection
FROM (
  SELECT o.id, o.status, o.family
  FROM json_each(:ids) j
  CROSS JOIN outbox o ON o.id = j.value
  WHERE status IN ('pending', 'enqueued', 'retry', 'dead_letter')
    -- A mail that may have gone out must not be reported as canceled.
    AND doubts = 0
    -- {may_end_alone} is true unless the mail is in a batch request that the provider may have accepted.
    AND {may_end_alone}
    AND iif(status = 'dead_letter', :dead, :waiting)
) AS chosen
