-- Runs after restoring an outdated backup. Mails that were unsent in the backup may have been sent since, so this
-- statement marks them as `unknown` for an operator to decide. It also clears their schedule, any Worker's hold on
-- them, and their crash marks (`suspect`, `lone_claim`). The caller repeats it until no row changes.
UPDATE outbox SET status = 'unknown', cause = 'restored', dead_class = NULL, claim_token = NULL,
  claim_expires_at = NULL, suspect = 0, lone_claim = 0, next_attempt_at = NULL, relay_at = NULL, updated_at = :now
WHERE seq IN (SELECT seq FROM outbox INDEXED BY outbox_due
  -- Unfinished mails, which all have `relay_at`. One scheduled after :due_until cannot have been sent, unless it came
  -- through the Resend-compatible API (`via_emails`), which can reschedule it.
  WHERE relay_at IS NOT NULL AND (coalesce(not_before, 0) <= :due_until OR via_emails)
  -- Mails that were waiting for an operator, who may have retried them. The limit covers both parts.
  UNION ALL SELECT seq FROM outbox WHERE status = 'dead_letter' LIMIT :rows_max)
