-- Finds the first :rows_max mails that a purge would cancel, and counts the matches. A purge is an operator's
-- cancellation of many mails. :waiting and :dead select waiting mails and dead letters. It only reads, so it blocks no
-- writer. Each part uses its own index, and stops at :counted_max.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `seq > 0` is always true, and makes SQLite search an index instead of scanning.
WITH matching AS MATERIALIZED (
  SELECT *
  -- Waiting mails, if no family is given.
  FROM (
    SELECT id, seq, relay_at, not_before
    FROM outbox o
    WHERE :waiting
      AND :family IS NULL
      AND relay_at IS NOT NULL
      AND status IN ('pending', 'enqueued', 'retry', 'dead_letter')
      AND doubts = 0
      AND {may_end_alone}
      AND created_at <= :recorded_until
      AND created_at >= :recorded_from
      AND {is_of_app}
    ORDER BY relay_at, seq
    LIMIT :counted_max
  )
  UNION ALL
  SELECT *
  -- Waiting mails of :family, except bulk mails that are not queued yet.
  FROM (
    SELECT id, seq, relay_at, not_before
    FROM outbox o INDEXED BY outbox_due_single
    WHERE relay_at IS NOT NULL
      AND (bulk = 0 OR doubts > 0 OR status IN ('enqueued', 'processing'))
      AND :waiting
      AND :family IS NOT NULL
      AND family = :family
      AND status IN ('pending', 'enqueued', 'retry', 'dead_letter')
      AND doubts = 0
      AND {may_end_alone}
      AND created_at <= :recorded_until
      AND created_at >= :recorded_from
      AND {is_of_app}
    ORDER BY relay_at, seq
    LIMIT :counted_max
  )
  UNION ALL
  SELECT *
  -- Those bulk mails, through an index by family, because another family may have a million.
  FROM (
    SELECT id, seq, relay_at, not_before
    FROM bulk_waiting o
    WHERE :waiting
      AND family = :family
      AND status IN ('pending', 'enqueued', 'retry', 'dead_letter')
      AND doubts = 0
      AND {may_end_alone}
      AND created_at <= :recorded_until
      AND created_at >= :recorded_from
      AND {is_of_app}
    ORDER BY relay_at, seq
    LIMIT :counted_max
  )
  UNION ALL
  SELECT *
  -- Dead letters.
  FROM (
    SELECT id, seq, relay_at, not_before
    FROM outbox o
    WHERE :dead
      AND status = 'dead_letter'
      AND seq > 0
      AND (:family IS NULL OR family = :family)
      AND (:class IS NULL OR dead_class = :class)
      AND status IN ('pending', 'enqueued', 'retry', 'dead_letter')
      AND doubts = 0
      AND {may_end_alone}
      AND created_at <= :recorded_until
      AND created_at >= :recorded_from
      AND {is_of_app}
    ORDER BY relay_at, seq
    LIMIT :counted_max
  )
)
SELECT
  id,
  (SELECT count(*) FROM matching) AS matching,
  (SELECT count(*) FROM matching WHERE not_before > :now) AS scheduled
FROM matching
ORDER BY relay_at, seq
LIMIT :rows_max
