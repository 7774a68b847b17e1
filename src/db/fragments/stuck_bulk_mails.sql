-- Query: a sample of the bulk mails that were put off in their turn by :due_by, and whose family has sent nothing
-- since. The view `owed_mails` cannot tell, because each turn moves its time.
--
-- Every cause counts but :turn_causes, and :holding_causes, after which it has to be put off again.
-- `owed_since` is when the mail first met that cause.
WITH RECURSIVE waits (name) AS (
  SELECT min(cause) FROM outbox INDEXED BY outbox_waiting
  WHERE status = 'retry' AND next_attempt_at IS NOT NULL AND cause > ''
  UNION ALL
  SELECT (
    SELECT min(cause) FROM outbox INDEXED BY outbox_waiting
    WHERE status = 'retry' AND next_attempt_at IS NOT NULL AND cause > name
  )
  FROM waits
  WHERE name IS NOT NULL
),
sample AS (
  -- The index has a mailing's first mails first.
  SELECT o.seq
  FROM waits
  CROSS JOIN outbox o ON o.seq IN (
    SELECT seq FROM (
      SELECT seq, bulk FROM outbox INDEXED BY outbox_waiting
      WHERE status = 'retry' AND next_attempt_at IS NOT NULL AND cause = name
      LIMIT 20
    )
    WHERE bulk = 1
    LIMIT 2
  )
  WHERE iif(name IS NULL, false, name NOT IN (SELECT value FROM json_each(:holding_causes)))
  UNION ALL
  SELECT * FROM (
    SELECT seq FROM outbox INDEXED BY outbox_admitted
    WHERE bulk = 1 AND status IN ('enqueued', 'processing') AND family > ''
    LIMIT 2
  )
),
stopped AS MATERIALIZED (
  SELECT id, family
  FROM sample
  CROSS JOIN outbox o USING (seq)
  WHERE doubts = 0 AND claim_count > 0 AND created_at <= :due_by
    -- These may be about one address. For several people they begin a pause, or count as losses.
    AND coalesce(last_error, '') NOT IN ('deferred_by_server', 'refusal_unexplained')
    AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope IN ('*', o.family) AND until > :due_by)
    AND NOT EXISTS (
      SELECT 1
      FROM (
        SELECT family FROM outbox INDEXED BY outbox_sent WHERE status = 'sent' AND settled_at > :due_by
        ORDER BY settled_at DESC LIMIT 200
      )
      WHERE family = o.family
    )
)
SELECT id, family, step.cause, (
  SELECT at FROM events WHERE outbox_id = stopped.id AND cause = step.cause ORDER BY seq LIMIT 1
) AS owed_since
FROM stopped
-- Its history is read backwards, up to a step that excuses it or one that makes it late.
CROSS JOIN events step ON step.seq = (
  SELECT iif(is_excuse, NULL, seq)
  FROM (
    SELECT *, to_status <> 'retry' OR cause IN (SELECT value FROM json_each(:holding_causes)) AS is_excuse
    FROM events
    WHERE outbox_id = stopped.id AND from_status = 'processing'
  )
  WHERE is_excuse OR (at <= :due_by AND cause NOT IN (SELECT value FROM json_each(:turn_causes)))
  ORDER BY seq DESC
  LIMIT 1
)
