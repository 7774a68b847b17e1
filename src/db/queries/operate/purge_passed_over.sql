-- Counts the open mails of the selection that a purge may not cancel: they are being sent, or may have been accepted.
SELECT count(*) AS passed_over
FROM (SELECT 1 FROM outbox o INDEXED BY outbox_due_single
  WHERE relay_at IS NOT NULL AND (bulk = 0 OR doubts > 0 OR status IN ('enqueued', 'processing')) AND :waiting
    AND (:family IS NULL OR family = :family) AND created_at BETWEEN :recorded_from AND :recorded_until
    AND NOT (status IN ('pending', 'enqueued', 'retry', 'dead_letter') AND doubts = 0
        AND {may_end_alone}) AND {is_of_app}
  LIMIT :counted_max)
