-- Query: a sample of the bulk mails that were put off in their turn by :due_by, and whose family has sent nothing
-- since. The view `owed_mails` cannot tell, because each turn moves its time.
--
-- Every cause counts but :turn_causes, and :holding_causes, after which the time begins anew.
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
    LIMIT 3
  )
  WHERE iif(name IS NULL, false, name NOT IN (SELECT value FROM json_each(:holding_causes)))
  UNION ALL
  SELECT * FROM (
    SELECT seq FROM outbox INDEXED BY outbox_admitted
    WHERE bulk = 1 AND status IN ('enqueued', 'processing') AND family > ''
    LIMIT 3
  )
),
stopped AS MATERIALIZED (
  SELECT id, family
  FROM sample
  CROSS JOIN outbox o USING (seq)
  WHERE doubts = 0 AND claim_count > 0 AND created_at <= :due_by AND NOT {is_refused_alone}
    AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope IN ('*', o.family) AND until > :due_by)
    AND NOT EXISTS (
      SELECT 1
      FROM (
        SELECT family FROM outbox INDEXED BY outbox_sent WHERE status = 'sent' AND settled_at > :due_by
        ORDER BY settled_at DESC LIMIT 200
      )
      WHERE family = o.family
    )
),
steps AS MATERIALIZED (
  SELECT id, family, e.seq, e.cause, e.at, e.from_status, e.to_status
  FROM stopped
  CROSS JOIN events e ON e.seq IN (SELECT seq FROM events WHERE outbox_id = stopped.id ORDER BY seq DESC LIMIT 60)
)
-- `cause` is from the row with the minimum.
SELECT id, family, cause, min(at) AS owed_since
FROM steps
LEFT JOIN (
  SELECT id, max(seq) AS held_seq FROM steps
  WHERE cause IN (SELECT value FROM json_each(:holding_causes)) OR to_status IN ('dead_letter', 'failed')
  GROUP BY id
) USING (id)
WHERE from_status = 'processing' AND to_status = 'retry' AND seq > coalesce(held_seq, 0) AND at <= :due_by
  AND cause NOT IN (SELECT value FROM json_each(:turn_causes))
GROUP BY id
