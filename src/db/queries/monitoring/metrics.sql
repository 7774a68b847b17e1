-- The figures for a monitoring system. Each reads at most :rows_max rows.
WITH RECURSIVE waiting (family) AS (SELECT (SELECT min(family) FROM {bulk_by_domain})
  UNION ALL SELECT (SELECT min(family) FROM {bulk_by_domain} WHERE family > waiting.family) FROM waiting
  WHERE waiting.family IS NOT NULL)
SELECT coalesce((SELECT seq FROM sqlite_sequence WHERE name = 'outbox'), 0) AS minted,
  (SELECT count(*) FROM (SELECT 1 FROM outbox WHERE status = 'unknown' AND resolved_at IS NULL
      AND seq > 0 LIMIT :rows_max)) AS quarantine,
  (SELECT owed_since FROM owed_mails WHERE owed_since <= :now ORDER BY owed_since LIMIT 1) AS waiting_since,
  (SELECT min((SELECT min(relay_at) FROM bulk_waiting WHERE family = waiting.family AND relay_at <= :now))
    FROM waiting
    WHERE NOT EXISTS (SELECT 1 FROM json_each(:held_families) h WHERE h.key = waiting.family
      AND h.value = 1)) AS bulk_waiting_since
