-- Query, like overdue_mails.sql: a sample of the bulk mails that have had their turn, and wait for a paused provider
-- because the fallback does not take them. Each is owed since it was first put back for that.
WITH waits (cause) AS (
  VALUES ('provider_down'), ('provider_refuses'), ('domain_not_verified'), ('refusal_unexplained')
)
SELECT id, (SELECT min(at) FROM events WHERE outbox_id = o.id AND cause IN waits) AS owed_since
FROM (
  SELECT seq FROM outbox INDEXED BY outbox_waiting
  WHERE status = 'retry' AND next_attempt_at IS NOT NULL AND cause IN waits
  UNION ALL
  -- A mail that is being tried again begins no alarm, but its attempt must not end one.
  SELECT * FROM (
    SELECT seq FROM outbox INDEXED BY outbox_admitted
    WHERE bulk = 1 AND status IN ('enqueued', 'processing') AND family > ''
    LIMIT 50 * EXISTS (SELECT 1 FROM alarms WHERE code = 'rows_late')
  )
  LIMIT 100 * EXISTS (SELECT 1 FROM pauses WHERE scope GLOB 'provider:*')
)
CROSS JOIN outbox o USING (seq)
WHERE bulk = 1 AND owed_since <= :due_by AND {is_wait_excused} IS NOT TRUE
