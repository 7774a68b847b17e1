-- Returns the due mails that the relay (the job that runs every minute) will now put into the queue. A mail is due at
-- `relay_at`. Moving that time forward reserves the mail, and has it queued again later if this message is lost. Its
-- status does not change.
--
-- `doubts` counts the attempts that the provider may have accepted.
UPDATE outbox
SET
  publish_count = publish_count + 1,
  -- :waits lists growing delays in ms, indexed by how often the mail has been queued. Its last item ('$[#-1]') repeats.
  relay_at = :now + coalesce(:waits ->> publish_count, :waits ->> '$[#-1]'),
  updated_at = :now
WHERE seq IN (
  -- All due mails, except the bulk mails that bulk_waiting.sql selects for gradual queueing.
  SELECT seq
  FROM (
    SELECT seq
    FROM outbox INDEXED BY outbox_due_single
    -- {skips_bulk_admission} is the index's condition. It leaves out mass mailings that wait to be queued.
    WHERE relay_at <= :now AND {skips_bulk_admission}
    ORDER BY relay_at, seq
    LIMIT :rows_max
  )
  UNION ALL
  -- Bulk mails past their deadline, so that the Worker which receives them marks them as expired.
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
