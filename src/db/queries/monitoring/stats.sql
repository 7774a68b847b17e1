-- Reads the queue statistics for operators, as one row. To stay cheap, each count stops at :rows_max or :others_max.
-- The dashboard passes 0 for :others_max, to skip counts that it does not show.
SELECT
  -- The counts of three subqueries in the FROM below.
  open.*, dead.*, suppressed.*,
  -- {earliest_due_at} is when the longest-waiting unsent mail became due, or NULL.
  {earliest_due_at} AS oldest_owed_at,
  -- {unresolved_mails} selects the mails that may or may not have been sent, and wait for an operator's decision.
  (SELECT count(*) FROM ({unresolved_mails} LIMIT :rows_max)) AS unknown,
  -- Unreadable input that waits in the quarantine (`parking`). Entries from 'outbox' stand for dead letters (unsent
  -- mails that wait for an operator), which are counted below.
  (
    SELECT count(*)
    FROM (SELECT 1 FROM parking WHERE state = 'parked' AND source <> 'outbox' LIMIT :rows_max)
  ) AS quarantined,
  -- Mails of the last day that failed, bounced, expired or were suppressed, or are refused while others pass.
  unreached.mails AS unreached,
  unreached.unreached_for_set_up,
  (
    SELECT count(*)
    -- Providers' reports, such as bounces, that match no mail yet. `received_at > 0` only makes SQLite use an index.
    FROM (SELECT 1 FROM receipts WHERE outbox_id IS NULL AND received_at > 0 LIMIT :others_max)
  ) AS provider_events_waiting
FROM
  (
    SELECT
      -- The unfinished mails: due, being sent, or waiting for a later time.
      count(*) AS open,
      count(*) FILTER (WHERE status <> 'processing' AND due_at <= :now) AS ready,
      count(*) FILTER (WHERE status = 'processing') AS in_flight,
      count(*) FILTER (WHERE status <> 'processing' AND due_at > :now) AS delayed
    FROM (SELECT status, due_since AS due_at FROM open_mails ORDER BY relay_at, seq LIMIT :rows_max)
  ) AS open,
  (
    SELECT
      -- The dead letters, by where the fault lay.
      count(*) AS dead,
      count(*) FILTER (WHERE dead_class = 'pipeline') AS dead_pipeline,
      count(*) FILTER (WHERE dead_class = 'recipient') AS dead_recipient
    -- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
    FROM (SELECT dead_class FROM outbox WHERE status = 'dead_letter' AND seq > 0 ORDER BY seq LIMIT :rows_max)
  ) AS dead,
  (
    SELECT count(*) AS mails, count(*) FILTER (WHERE fault = 'set_up') AS unreached_for_set_up
    -- 86400000 is a day in ms.
    FROM (
      SELECT {fault} AS fault
      FROM (SELECT seq FROM unreached_mails WHERE settled_at > :now - 86400000 LIMIT :rows_max) recent
      CROSS JOIN outbox o ON o.seq = recent.seq
      WHERE {is_owed}
      UNION ALL
      SELECT {fault} FROM ({put_off_mails}) o WHERE updated_at > :now - 86400000
    )
  ) AS unreached,
  (
    SELECT
      -- All rows of the list of blocked addresses, and the people who are blocked now.
      count(*) AS suppressions,
      -- {suppression_in_force} is true if the suppression has neither expired nor been lifted.
      count(DISTINCT recipient_hash) FILTER (WHERE {suppression_in_force}) AS suppressed
    FROM (
      SELECT recipient_hash, lifted_at, until
      FROM suppressions s
      ORDER BY recipient_hash, family
      LIMIT :others_max
    )
  ) AS suppressed
