-- Reads the gauges for a monitoring system. Each reads at most :rows_max rows.
--
-- - A family is a kind of mail, such as a password reset.
-- - The view `owed_mails` has the unsent mails that are not held back on purpose, each due since `owed_since`.
-- - The view `bulk_waiting` has the same mails as {bulk_by_domain} below, each due at `relay_at`.
WITH RECURSIVE waiting (family) AS (
  -- The families with bulk mails waiting to be queued, found by stepping through the index.
  -- {bulk_by_domain} selects the bulk mails (mass mailings) that wait to be queued.
  SELECT (SELECT min(family) FROM {bulk_by_domain})
  UNION ALL
  SELECT (SELECT min(family) FROM {bulk_by_domain} WHERE family > waiting.family)
  FROM waiting
  WHERE waiting.family IS NOT NULL
)
SELECT
  -- The number of mails ever recorded.
  coalesce((SELECT seq FROM sqlite_sequence WHERE name = 'outbox'), 0) AS minted,
  -- Despite its name, `quarantine` counts the unresolved mails with an unknown outcome.
  (
    SELECT count(*)
    -- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
    FROM (SELECT 1 FROM outbox WHERE status = 'unknown' AND resolved_at IS NULL AND seq > 0 LIMIT :rows_max)
  ) AS quarantine,
  (SELECT owed_since FROM owed_mails WHERE owed_since <= :now ORDER BY owed_since LIMIT 1) AS waiting_since,
  -- When the longest-waiting bulk mail became due. Families whose sending is switched off (1 in :held_families) are
  -- ignored.
  (
    SELECT min((SELECT min(relay_at) FROM bulk_waiting WHERE family = waiting.family AND relay_at <= :now))
    FROM waiting
    WHERE NOT EXISTS (SELECT 1 FROM json_each(:held_families) h WHERE h.key = waiting.family AND h.value = 1)
  ) AS bulk_waiting_since
