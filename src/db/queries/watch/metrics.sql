-- The figures for a monitoring system. Each reads at most :rows_max rows.
WITH RECURSIVE waiting (family) AS (SELECT (SELECT min(family) FROM {bulk_by_domain})
  UNION ALL SELECT (SELECT min(family) FROM {bulk_by_domain} WHERE family > waiting.family) FROM waiting
  WHERE waiting.family IS NOT NULL),
  page AS MATERIALIZED (SELECT s.at - (SELECT claimed.at FROM events claimed
      WHERE claimed.outbox_id = s.outbox_id AND claimed.seq < s.seq AND claimed.to_status = 'processing'
      ORDER BY claimed.seq DESC LIMIT 1) AS gap
    FROM (SELECT * FROM events INDEXED BY events_settled
      WHERE from_status = 'processing' AND to_status IN ('sent', 'failed') AND seq > 0
      ORDER BY seq DESC LIMIT :rows_max) AS s)
SELECT coalesce((SELECT seq FROM sqlite_sequence WHERE name = 'outbox'), 0) AS minted,
  (SELECT count(*) FROM (SELECT 1 FROM outbox WHERE status = 'unknown' AND resolved_at IS NULL
      AND seq > 0 LIMIT :rows_max)) AS quarantine,
  (SELECT count(gap) FROM page) AS gaps,
  (SELECT gap FROM page WHERE gap IS NOT NULL ORDER BY gap
    LIMIT 1 OFFSET (SELECT max(0, (count(gap) * 99 - 1) / 100) FROM page)) AS gap_p99_ms,
  (SELECT owed_since FROM owed_mails WHERE owed_since <= :now ORDER BY owed_since LIMIT 1) AS waiting_since,
  (SELECT min((SELECT min(relay_at) FROM bulk_waiting WHERE family = waiting.family AND relay_at <= :now))
    FROM waiting
    WHERE NOT EXISTS (SELECT 1 FROM json_each(:held_families) h WHERE h.key = waiting.family
      AND h.value = 1)) AS bulk_waiting_since
