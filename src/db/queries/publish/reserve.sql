-- Reserves the next due mails for the relay to put into the queue. Their state does not change.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
UPDATE outbox
SET
  publish_count = publish_count + 1,
  -- :waits has a longer delay for each publication, and its last item repeats. So if the queue refuses or loses a
  -- mail's messages, the mail is tried less and less often.
  relay_at = :now + coalesce(:waits ->> publish_count, :waits ->> '$[#-1]'),
  updated_at = :now
WHERE seq IN (
  -- All due mails, except the bulk mails that bulk_waiting.sql selects for gradual queueing.
  SELECT seq
  FROM (
    SELECT seq
    FROM outbox INDEXED BY outbox_due_single
    WHERE relay_at <= :now AND (bulk = 0 OR doubts > 0 OR status IN ('enqueued', 'processing'))
    ORDER BY relay_at, seq
    LIMIT :rows_max
  )
  UNION ALL
  -- Bulk mails past their deadline, which the consumer has to expire.
  SELECT seq
  FROM (
    SELECT seq
    FROM outbox INDEXED BY outbox_closing
    WHERE relay_at <= :now AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry') AND not_after <= :now
    LIMIT :rows_max
  )
)
RETURNING
  id, seq, priority, publish_count, claim_count,
  max(coalesce(next_attempt_at, 0), coalesce(not_before, 0)) AS due_at
