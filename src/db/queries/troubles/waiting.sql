-- Groups a sample of the waiting mails by `WaitKind`, family and `reason`: their last error, or the cause of their
-- wait. `due_at` is when the first of a group was due. A bulk mail's turn and quiet hours are intended, and left out.
WITH overdue AS NOT MATERIALIZED ({overdue_mails})
SELECT kind, family, reason, min(due_at) AS due_at, count(*) AS mails
FROM (
  SELECT 'overdue' AS kind, o.family, coalesce({fallback_refusal}, o.last_error, '') AS reason, owed_since AS due_at
  FROM (
    SELECT * FROM (SELECT * FROM overdue ORDER BY owed_since LIMIT 5)
    UNION
    -- Those that have just become late may have a new cause.
    SELECT * FROM (SELECT * FROM overdue ORDER BY owed_since DESC LIMIT 50)
    UNION
    SELECT * FROM ({overdue_bulk_mails})
  )
  CROSS JOIN outbox o USING (id)
  UNION ALL
  SELECT 'overdue', stuck.family, stuck.cause, owed_since
  FROM ({stuck_bulk_mails}) stuck
  CROSS JOIN outbox o USING (id)
  -- overdue_bulk_mails.sql has those that the fallback refuses.
  WHERE {fallback_refusal} IS NULL
  UNION ALL
  SELECT *
  FROM (
    SELECT 'backlog', family, cause, max(created_at, coalesce(not_before, 0))
    FROM {quota_backlog} AND bulk = 0
    -- These get their turns last.
    ORDER BY priority DESC, seq
    LIMIT 20
  )
  UNION ALL
  SELECT *
  FROM (
    SELECT 'urgent_held', family, cause, max(created_at, coalesce(not_before, 0))
    FROM outbox o INDEXED BY outbox_waiting
    WHERE status = 'retry' AND next_attempt_at IS NOT NULL
      AND cause IN (SELECT value FROM json_each(:causes))
      AND family IN (SELECT value FROM json_each(:urgent_families))
      AND next_attempt_at > max(created_at, coalesce(not_before, 0)) + :held_ms_max
      AND {fallback_refusal} IS NOT ''
    -- An idle tick reads neither list.
    LIMIT 50 * EXISTS (SELECT 1 FROM outbox INDEXED BY outbox_tries WHERE status = 'retry' AND next_attempt_at > 0)
  )
)
GROUP BY kind, family, reason
