-- Query: the families that sent nothing in the :late_ms before their newest expired bulk mail ran out of time, so that
-- it was not waiting for its turn. The mail itself cannot tell: it stays `pending` under a pause or a hold.
SELECT family
FROM (
  SELECT family, max(min(settled_at, not_after)) AS cut_off_at
  FROM (
    SELECT * FROM unreached_mails WHERE settled_at > :day_ago AND settled_at <= :ended_by
    ORDER BY settled_at DESC LIMIT 100
  )
  WHERE status = 'expired' AND bulk = 1 AND not_after > created_at
  GROUP BY family
) mailing
WHERE NOT EXISTS (
  SELECT 1
  FROM (
    SELECT family FROM outbox INDEXED BY outbox_sent
    -- A mail whose turn comes too late may expire before the first of its mailing has left.
    WHERE status = 'sent' AND settled_at BETWEEN cut_off_at - :late_ms AND cut_off_at + 60000
    ORDER BY settled_at DESC LIMIT 200
  )
  WHERE family = mailing.family
)
