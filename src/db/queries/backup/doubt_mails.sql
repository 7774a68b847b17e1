-- Runs after restoring an outdated backup. Mails that were unsent in the backup may have been sent since, so this
-- statement marks them as `unknown` for an operator to decide. The caller repeats it until no row changes.
UPDATE outbox
-- {stop_sending} clears any Worker's lock on the mail, and the times at which it would be sent or queued.
SET status = 'unknown', cause = 'restored', dead_class = NULL, {stop_sending}, updated_at = :now
WHERE seq IN (
  SELECT seq
  FROM outbox INDEXED BY outbox_due
  -- Unfinished mails, which all have `relay_at`. One scheduled after :due_until cannot have been sent, unless it came
  -- through the Resend-compatible API (`via_emails`), which can reschedule it.
  WHERE relay_at IS NOT NULL AND (coalesce(not_before, 0) <= :due_until OR via_emails)
  UNION ALL
  -- Mails that were waiting for an operator, who may have retried them. The limit covers both parts.
  SELECT seq
  FROM outbox
  WHERE status = 'dead_letter'
  LIMIT :rows_max
)
