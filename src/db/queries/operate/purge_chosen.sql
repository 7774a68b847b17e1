-- Prepares a purge: an operator's cancellation of many mails. It returns the first :rows_max mails to cancel. Each row
-- also has the number of matching mails, and of those among them that are scheduled for later.
--
-- The flag :waiting selects the mails that are still to be sent, and the flag :dead selects dead letters (mails that
-- were given up until an operator acts). The operator may also name one :family.
--
-- The search has four parts so that each can use its own index. Each stops at :counted_max mails, so with a huge
-- backlog the two numbers are only lower bounds.
WITH matching AS MATERIALIZED (
  SELECT *
  -- Waiting mails, if no family is given. Only unfinished mails have a `relay_at`, the time of their next check.
  FROM (
    SELECT id, seq, relay_at, not_before, bulk
    FROM outbox o
    WHERE :waiting
      AND :family IS NULL
      AND relay_at IS NOT NULL
      -- {matches_purge} is true if the mail can be canceled safely, and passes the filters by time and app.
      AND {matches_purge}
    ORDER BY relay_at, seq
    LIMIT :counted_max
  )
  UNION ALL
  SELECT *
  -- Waiting mails of :family, except bulk mails (mass mailings) that still wait for their turn to be queued.
  FROM (
    SELECT id, seq, relay_at, not_before, bulk
    FROM outbox o INDEXED BY outbox_due_single
    WHERE relay_at IS NOT NULL
      -- {skips_bulk_admission} leaves those out, as the index does.
      AND {skips_bulk_admission}
      AND :waiting
      AND :family IS NOT NULL
      AND family = :family
      AND {matches_purge}
    ORDER BY relay_at, seq
    LIMIT :counted_max
  )
  UNION ALL
  SELECT *
  -- The bulk mails that the previous part left out. They are found through an index by family, to avoid reading through
  -- a million mails of another family.
  FROM (
    SELECT id, seq, relay_at, not_before, bulk
    FROM bulk_waiting o
    WHERE :waiting
      AND family = :family
      AND {matches_purge}
    ORDER BY relay_at, seq
    LIMIT :counted_max
  )
  UNION ALL
  SELECT *
  -- Dead letters.
  FROM (
    SELECT id, seq, relay_at, not_before, bulk
    FROM outbox o
    WHERE :dead
      AND status = 'dead_letter'
      -- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
      AND seq > 0
      AND (:family IS NULL OR family = :family)
      -- :class filters by where the fault lies: 'pipeline' (in Sealpost) or 'recipient'.
      AND (:class IS NULL OR dead_class = :class)
      AND {matches_purge}
    ORDER BY relay_at, seq
    LIMIT :counted_max
  )
)
SELECT
  id,
  -- Whether the free plan's budget expects to send it today.
  relay_at IS NOT NULL AND NOT bulk AND coalesce(not_before, 0) <= :now AS is_forecast,
  (SELECT count(*) FROM matching) AS matching,
  (SELECT count(*) FROM matching WHERE not_before > :now) AS scheduled
FROM matching
ORDER BY relay_at, seq
LIMIT :rows_max
