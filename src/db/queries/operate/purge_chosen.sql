-- The mails that a purge would cancel. The bulk mails of a named family are found by their own index, because another
-- family may have a million.
WITH matching AS MATERIALIZED (SELECT *
  FROM (SELECT id, seq, relay_at, not_before FROM outbox o
    WHERE :waiting AND :family IS NULL AND relay_at IS NOT NULL
      AND status IN ('pending', 'enqueued', 'retry', 'dead_letter') AND doubts = 0
      AND {may_end_alone} AND created_at <= :recorded_until AND created_at >= :recorded_from
      AND {is_of_app}
    ORDER BY relay_at, seq LIMIT :counted_max)
  UNION ALL SELECT *
  FROM (SELECT id, seq, relay_at, not_before FROM outbox o INDEXED BY outbox_due_single
    WHERE relay_at IS NOT NULL AND (bulk = 0 OR doubts > 0 OR status IN ('enqueued', 'processing')) AND :waiting
      AND :family IS NOT NULL AND family = :family AND status IN ('pending', 'enqueued', 'retry', 'dead_letter')
      AND doubts = 0 AND {may_end_alone} AND created_at <= :recorded_until
      AND created_at >= :recorded_from
      AND {is_of_app}
    ORDER BY relay_at, seq LIMIT :counted_max)
  UNION ALL SELECT *
  FROM (SELECT id, seq, relay_at, not_before FROM bulk_waiting o
    WHERE :waiting AND family = :family AND status IN ('pending', 'enqueued', 'retry', 'dead_letter') AND doubts = 0
      AND {may_end_alone} AND created_at <= :recorded_until AND created_at >= :recorded_from
      AND {is_of_app}
    ORDER BY relay_at, seq LIMIT :counted_max)
  UNION ALL SELECT *
  FROM (SELECT id, seq, relay_at, not_before FROM outbox o
    WHERE :dead AND status = 'dead_letter' AND seq > 0 AND (:family IS NULL OR family = :family)
      AND (:class IS NULL OR dead_class = :class) AND status IN ('pending', 'enqueued', 'retry', 'dead_letter')
      AND doubts = 0 AND {may_end_alone} AND created_at <= :recorded_until
      AND created_at >= :recorded_from
      AND {is_of_app}
    ORDER BY relay_at, seq LIMIT :counted_max))
SELECT id, (SELECT count(*) FROM matching) AS matching,
  (SELECT count(*) FROM matching WHERE not_before > :now) AS scheduled
FROM matching
ORDER BY relay_at, seq
LIMIT :rows_max
