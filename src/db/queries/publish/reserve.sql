-- Reserves and returns the due mails that the relay will now put into the queue.
--
-- A mail is due at `relay_at`, and is reserved by moving that time into the future. An overlapping run of the relay
-- then skips the mail. If its queue message is lost, the mail becomes due again and gets another.
--
-- A scheduled mail or a retry is published early if it is due by :due_by, and the queue delays its message. Such a mail
-- has no message as long as `relay_at` is exactly its due time.
--
-- Bulk mails, such as newsletters, normally wait to be admitted to the queue gradually, by other statements.
UPDATE outbox
SET
  publish_count = publish_count + 1,
  -- :waits lists growing delays in ms, indexed by how often the mail has been queued. Its last item ('$[#-1]') repeats.
  relay_at = max(:now, relay_at) + coalesce(:waits ->> publish_count, :waits ->> '$[#-1]'),
  updated_at = :now
WHERE seq IN (
  -- The due mails that need not wait for admission, which is what {skips_bulk_admission} tests.
  SELECT seq
  FROM (
    SELECT seq
    FROM outbox INDEXED BY outbox_due_single
    WHERE relay_at <= :due_by AND {skips_bulk_admission}
      AND (
        relay_at <= :now
        OR (held_by IS NULL AND relay_at = max(coalesce(next_attempt_at, 0), coalesce(not_before, 0)))
      )
    ORDER BY relay_at, seq
    LIMIT :rows_max
  )
  UNION ALL
  -- Bulk mails whose deadline (`not_after`) passed while they waited for admission. They are queued only so that the
  -- Worker which receives them marks them as expired. Those with `doubts` (attempts that the provider may have
  -- accepted) skip admission, and are covered above.
  SELECT seq
  FROM (
    SELECT seq
    FROM outbox INDEXED BY outbox_closing
    WHERE relay_at <= :now AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry') AND not_after <= :now
    LIMIT :expired_rows_max
  )
)
RETURNING
  id, seq, bulk, priority, publish_count, claim_count,
  max(coalesce(next_attempt_at, 0), coalesce(not_before, 0)) AS due_at
