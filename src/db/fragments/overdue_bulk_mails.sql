-- Query, like overdue_mails.sql: a sample of the bulk mails that have had their turn, and wait for a paused provider
-- because the fallback does not take them. Each is owed since it was first held or refused during that pause.
SELECT
  id,
  (
    SELECT min(at) FROM (
      SELECT at FROM events WHERE outbox_id = o.id AND cause IN ('provider_down', 'provider_refuses')
      UNION ALL
      SELECT closed_at FROM attempts WHERE outbox_id = o.id AND outcome = 'refused'
    )
    WHERE at >= (SELECT min(created_at) FROM pauses WHERE scope GLOB 'provider:*')
  ) AS owed_since
FROM (
  SELECT * FROM (
    SELECT seq FROM outbox INDEXED BY outbox_waiting
    WHERE status = 'retry' AND next_attempt_at IS NOT NULL AND cause IN ('provider_down', 'provider_refuses')
    LIMIT 100
  )
  UNION ALL
  -- These wait for their next attempt at the fallback.
  SELECT seq FROM (
    SELECT seq, cause, last_error FROM outbox INDEXED BY outbox_tries
    WHERE status = 'retry' AND next_attempt_at > :now
    LIMIT 50
  )
  WHERE cause = last_error
  UNION ALL
  -- A mail that is being tried again begins no alarm, but its attempt must not end one.
  SELECT * FROM (
    SELECT seq FROM outbox INDEXED BY outbox_admitted
    WHERE bulk = 1 AND status IN ('enqueued', 'processing') AND family > ''
    LIMIT 50 * EXISTS (SELECT 1 FROM alarms WHERE code = 'rows_late')
  )
  -- A limit of -1 is none.
  LIMIT -EXISTS (SELECT 1 FROM pauses WHERE scope GLOB 'provider:*')
)
CROSS JOIN outbox o USING (seq)
WHERE bulk = 1 AND owed_since <= :due_by AND {is_wait_excused} IS NOT TRUE
