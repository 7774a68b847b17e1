-- The newest texts of providers and mail servers about a mail: replies to its attempts, and the details of its
-- bad news.
SELECT at, kind, reply, details
FROM (SELECT closed_at AS at, 'attempt' AS kind, reply, NULL AS details FROM attempts
    WHERE outbox_id = :id AND reply IS NOT NULL
  UNION ALL SELECT min(at, received_at), news, NULL, details FROM receipts
    WHERE outbox_id = :id AND details IS NOT NULL AND news NOT IN ('opened', 'clicked')) AS report
ORDER BY at DESC
LIMIT :rows_max
