-- Counts the unfinished mails that match a purge (an operator's cancellation of many mails) but cannot be canceled,
-- because they are being sent or may have been accepted. :waiting is false if the purge covers only dead letters
-- (unsent mails that wait for an operator).
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `relay_at` is the time of a mail's next periodic check. It is set only while the mail is waiting or being sent.
SELECT count(*) AS passed_over
FROM (
  SELECT 1
  FROM outbox o INDEXED BY outbox_due_single
  WHERE relay_at IS NOT NULL
    -- The condition of the partial index. It leaves out only bulk mails (mass mailings) that wait to be queued and that
    -- the provider cannot have accepted.
    AND (bulk = 0 OR doubts > 0 OR status IN ('enqueued', 'processing'))
    AND :waiting
    AND (:family IS NULL OR family = :family)
    AND created_at BETWEEN :recorded_from AND :recorded_until
    -- {may_end_alone} is true unless the mail is in a batch request that the provider may have accepted.
    AND NOT (status IN ('pending', 'enqueued', 'retry', 'dead_letter') AND doubts = 0 AND {may_end_alone})
    -- {is_of_app} applies the operator's filter by app, if there is one.
    AND {is_of_app}
  LIMIT :counted_max
)
