-- The families with a run of failures since :told_since: beside their last ten, fewer than five mails were sent.
SELECT 1 FROM (SELECT family, settled_at, row_number() OVER (PARTITION BY family ORDER BY settled_at DESC) AS place
    FROM (SELECT family, status, settled_at FROM unreached_mails WHERE settled_at > :told_since
      ORDER BY settled_at DESC LIMIT 200) WHERE status = 'failed') AS failure
  WHERE place = 10 AND NOT EXISTS (SELECT 1 FROM (SELECT family FROM outbox INDEXED BY outbox_sent
      WHERE status = 'sent' AND settled_at > failure.settled_at LIMIT 1000) AS later
    WHERE later.family = failure.family LIMIT 1 OFFSET 4)
