-- Selects the next purged or failed mails for an operator's retry, the oldest first. `stays` is the reason why a mail
-- cannot be retried, or NULL.
SELECT id, seq, {why_not_retryable} AS stays
FROM outbox o INDEXED BY outbox_undoable
WHERE (status = 'failed' OR cause = 'purged')
  AND pruned_at IS NULL
  AND seq > :after_seq
  AND status = :status
  AND (:family IS NULL OR family = :family)
  AND {is_of_app}
  AND created_at BETWEEN :recorded_from AND :recorded_until
  AND settled_at BETWEEN :ended_from AND :ended_until
ORDER BY seq
LIMIT :rows_max
