-- Reads the gauges for a monitoring system. Each reads at most :rows_max rows.
--
-- {bulk_families} is a recursive query for the last column. It defines the table `waiting`: the families (kinds of
-- mail) with bulk mails, such as newsletters, waiting to be queued.
WITH RECURSIVE {bulk_families}
SELECT
  -- The number of mails ever recorded.
  coalesce((SELECT seq FROM sqlite_sequence WHERE name = 'outbox'), 0) AS minted,
  -- Despite its name, `quarantine` counts the unresolved mails with an unknown outcome.
  -- {unresolved_mails} selects the mails that may or may not have been sent, and wait for an operator's decision.
  (SELECT count(*) FROM ({unresolved_mails} LIMIT :rows_max)) AS quarantine,
  -- {earliest_due_at} is when the longest-waiting unsent mail became due, or NULL.
  {earliest_due_at} AS waiting_since,
  -- When the longest-waiting bulk mail became due for queueing (`relay_at`). Families whose sending is switched off (1
  -- in :is_held_by_family) are ignored.
  (
    SELECT min((SELECT min(relay_at) FROM bulk_waiting WHERE family = waiting.family AND relay_at <= :now))
    FROM waiting
    WHERE NOT EXISTS (SELECT 1 FROM json_each(:is_held_by_family) h WHERE h.key = waiting.family AND h.value = 1)
  ) AS bulk_waiting_since
