-- Makes held mails due:
--
-- - Up to :rows_max from the lines whose pauses are no longer those that held them, or whose pause an operator has
--   just lifted (:lifted_scope). If another pause still holds such a mail, the consumer puts it into another line.
-- - With :wakes_probes, one mail for each set of pauses of which one has run out, to test it. If :probe_families is
--   not NULL, only mails of those families do that.
--
-- The relay queues them from :relay_at on. Until then they are left to the next consumer ({woken_mails}).
WITH RECURSIVE {lines},
freed_lines AS MATERIALIZED (
  SELECT line
  FROM lines
  WHERE :lifted_scope IS NOT NULL
    -- These mails name no pause.
    OR coalesce(held_by, json_object()) = json_object()
    OR EXISTS (
      SELECT 1
      FROM json_each(held_by) held
      WHERE NOT EXISTS (SELECT 1 FROM pauses WHERE scope = held.key AND {is_partial_pause} = held.value)
    )
  ORDER BY {sending_order}, updated_at
  LIMIT 1000
),
probes AS MATERIALIZED (
  SELECT seq, request_id
  FROM (
    -- A mail that has failed may itself be the cause, so the mails take turns. A second copy has a turn of its own,
    -- since it may be risked sooner than other mail.
    SELECT seq, request_id, row_number() OVER (
      PARTITION BY held_by, (SELECT first_copy_provider IS NULL FROM outbox o WHERE o.seq = lines.seq)
      ORDER BY has_failed, updated_at, seq
    ) AS place
    FROM lines
    WHERE :wakes_probes
      -- A later `relay_at` means that the mail has a queue message, so it is about to make the test anyway.
      AND NOT (relay_at > next_attempt_at AND next_attempt_at BETWEEN :now - 5000 AND :now + 30000)
      AND line NOT IN freed_lines
      AND (:probe_families IS NULL OR family IN (SELECT value FROM json_each(:probe_families)))
      AND EXISTS (SELECT 1 FROM json_each(held_by) held CROSS JOIN pauses ON scope = held.key WHERE until <= :now)
  )
  WHERE place = 1
),
chosen AS MATERIALIZED (
  SELECT seq, request_id FROM probes
  UNION ALL
  SELECT *
  FROM (
    SELECT mail.seq, mail.request_id
    FROM freed_lines
    CROSS JOIN outbox_in_line mail ON mail.line = freed_lines.line
    -- A new urgent mail that is about to be retried inline would only be later as part of the backlog.
    WHERE NOT (priority = 0 AND max(next_attempt_at, :now) < created_at + :new_ms)
    -- The mails that still wait for a consumer count towards the limit.
    LIMIT :rows_max - (SELECT count(*) FROM ({woken_mails} LIMIT :rows_max))
  )
)
UPDATE outbox
SET
  cause = iif(seq IN (SELECT seq FROM probes), 'pause_ran_out', 'pause_lifted'),
  next_attempt_at = :now, relay_at = :relay_at, updated_at = :now,
  -- This tells the consumer that the mail was woken, and that more may wait.
  held_by = json_object()
WHERE seq IN (
  SELECT seq
  FROM (
    SELECT seq FROM chosen
    UNION
    -- A batch request is claimed only if all its mails are due.
    SELECT seq FROM outbox_in_line WHERE request_id IN (SELECT request_id FROM chosen)
  )
  -- Usually no mail is held, and nothing above is read. A limit of -1 is none.
  LIMIT iif(EXISTS (SELECT 1 FROM outbox_in_line WHERE line > ''), -1, 0)
)
RETURNING id, cause = 'pause_ran_out' AS is_probe
