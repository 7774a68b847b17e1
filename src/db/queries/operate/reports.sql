-- The newest texts of providers and mail servers about a mail: replies to its attempts, and the details of its
-- bad news. A bounce by SMTP repeats a line of its reply.
SELECT at, kind, provider, reply, details
FROM (SELECT closed_at AS at, 'attempt' AS kind, provider, reply, NULL AS details FROM attempts
    WHERE outbox_id = :id AND reply IS NOT NULL
  UNION ALL SELECT min(at, received_at), news, provider, NULL, details FROM receipts
    WHERE outbox_id = :id AND details IS NOT NULL AND news NOT IN ('opened', 'clicked')
      AND provider <> 'smtp') AS report
ORDER BY at DESC
LIMIT :rows_max
