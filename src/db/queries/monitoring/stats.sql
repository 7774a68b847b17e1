-- The queue's figures. Each part reads at most :rows_max or :others_max rows of one index.
SELECT open.*, dead.*, suppressed.*,
  (SELECT owed_since FROM owed_mails WHERE owed_since <= :now ORDER BY owed_since LIMIT 1) AS oldest_owed_at,
  (SELECT count(*) FROM (SELECT 1 FROM outbox WHERE status = 'unknown' AND resolved_at IS NULL
      AND seq > 0 LIMIT :rows_max)) AS unknown,
  (SELECT count(*) FROM (SELECT 1 FROM parking WHERE state = 'parked'
    AND source <> 'outbox' LIMIT :rows_max)) AS quarantined,
  (SELECT count(*) FROM (SELECT 1 FROM unreached_mails
    WHERE settled_at > :now - 86400000 LIMIT :rows_max)) AS unreached,
  (SELECT count(*) FROM (SELECT 1 FROM receipts WHERE outbox_id IS NULL
      AND received_at > 0 LIMIT :others_max)) AS provider_events_waiting
FROM (SELECT count(*) AS open, count(*) FILTER (WHERE status <> 'processing' AND due_at <= :now) AS ready,
    count(*) FILTER (WHERE status = 'processing') AS in_flight,
    count(*) FILTER (WHERE status <> 'processing' AND due_at > :now) AS delayed
  FROM (SELECT status, due_since AS due_at FROM open_mails ORDER BY relay_at, seq LIMIT :rows_max)) AS open,
  (SELECT count(*) AS dead, count(*) FILTER (WHERE dead_class = 'pipeline') AS dead_pipeline,
      count(*) FILTER (WHERE dead_class = 'recipient') AS dead_recipient
    FROM (SELECT dead_class FROM outbox WHERE status = 'dead_letter' AND seq > 0
      ORDER BY seq LIMIT :rows_max)) AS dead,
  (SELECT count(*) AS suppressions,
      count(DISTINCT recipient_hash) FILTER (WHERE {suppression_in_force}) AS suppressed
    FROM (SELECT recipient_hash, lifted_at, until FROM suppressions s
      ORDER BY recipient_hash, family LIMIT :others_max)) AS suppressed
