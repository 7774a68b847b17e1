-- Reserves the next mails that are due for publication. Their state stays. The reservation grows with each publication
-- (:waits), so a queue that refuses, or a mail whose messages vanish, is tried less and less often. A bulk mail is
-- included if it was admitted before, or if its window has closed and the consumer has to end it.
UPDATE outbox SET publish_count = publish_count + 1,
  relay_at = :now + coalesce(:waits ->> publish_count, :waits ->> '$[#-1]'), updated_at = :now
WHERE seq IN (
  SELECT seq FROM (SELECT seq FROM outbox INDEXED BY outbox_due_single
    WHERE relay_at <= :now AND (bulk = 0 OR doubts > 0 OR status IN ('enqueued', 'processing'))
    ORDER BY relay_at, seq LIMIT :rows_max)
  UNION ALL
  SELECT seq FROM (SELECT seq FROM outbox INDEXED BY outbox_closing
    WHERE relay_at <= :now AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry') AND not_after <= :now
    LIMIT :rows_max))
RETURNING id, seq, priority, publish_count, claim_count,
  max(coalesce(next_attempt_at, 0), coalesce(not_before, 0)) AS due_at
