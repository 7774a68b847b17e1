-- open, dead_letter -> unknown, after restoring an outdated backup: these mails may have been sent since it was taken.
-- A mail scheduled after :due_until cannot have been, unless it came through the Resend-compatible API (`via_emails`),
-- which can reschedule it. `relay_at` is set on every waiting mail. The caller repeats this until no row changes.
UPDATE outbox SET status = 'unknown', cause = 'restored', dead_class = NULL, claim_token = NULL,
  claim_expires_at = NULL, suspect = 0, lone_claim = 0, next_attempt_at = NULL, relay_at = NULL, updated_at = :now
WHERE seq IN (SELECT seq FROM outbox INDEXED BY outbox_due
  WHERE relay_at IS NOT NULL AND (coalesce(not_before, 0) <= :due_until OR via_emails)
  UNION ALL SELECT seq FROM outbox WHERE status = 'dead_letter' LIMIT :rows_max)
