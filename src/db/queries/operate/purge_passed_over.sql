-- Counts the open mails of the selection that a purge may not cancel. Mails that are being sent or may have been
-- accepted are in the index outbox_due_single. Unaccepted bulk mails in a batch request are looked for among the first
-- waiting ones only: once a purge finds nothing more to cancel, no others are ahead of them.
SELECT count(*) AS passed_over
FROM (SELECT *
  FROM (SELECT 1 FROM outbox o INDEXED BY outbox_due_single
    WHERE relay_at IS NOT NULL AND (bulk = 0 OR doubts > 0 OR status IN ('enqueued', 'processing')) AND :waiting
      AND (:family IS NULL OR family = :family) AND created_at BETWEEN :recorded_from AND :recorded_until
      AND NOT (status IN ('pending', 'enqueued', 'retry', 'dead_letter') AND doubts = 0
          AND {may_end_alone}) AND {is_of_app}
    LIMIT :counted_max)
  UNION ALL SELECT 1
  FROM (SELECT request_id, idempotency_key, created_at FROM bulk_waiting
    WHERE :waiting AND family >= coalesce(:family, '') AND {is_of_app}
      AND family <= coalesce(:family, char(1114111)) LIMIT :counted_max)
  WHERE request_id <> idempotency_key AND created_at BETWEEN :recorded_from AND :recorded_until LIMIT :counted_max)
