-- Selects the next mails when an operator retries failed mails, or undoes a purge (a cancellation of many mails). The
-- oldest come first. :status is 'failed' or 'canceled' accordingly.
--
-- {why_not_retryable} is NULL if the mail can be retried. Otherwise it is a code for why the mail stays as it is,
-- such as deleted content.
SELECT id, seq, {why_not_retryable} AS why_not_retryable
FROM outbox o INDEXED BY outbox_undoable
-- The first two conditions are those of the partial index. A pruned mail has no content left to send.
WHERE (status = 'failed' OR cause = 'purged')
  AND pruned_at IS NULL
  AND seq > :after_seq
  AND status = :status
  AND (:family IS NULL OR family = :family)
  -- {is_of_app} applies the operator's filter by app, if there is one.
  AND {is_of_app}
  AND created_at BETWEEN :recorded_from AND :recorded_until
  AND settled_at BETWEEN :ended_from AND :ended_until
ORDER BY seq
LIMIT :rows_max
