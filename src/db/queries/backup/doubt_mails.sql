-- open, dead_letter -> unknown, for the next mails that may have gone out since the backup. A mail whose time is still
-- to come has not, unless it came through Resend's API, which can give it an earlier one.
UPDATE outbox SET status = 'unknown', cause = 'restored', dead_class = NULL, claim_token = NULL,
  claim_expires_at = NULL, suspect = 0, lone_claim = 0, next_attempt_at = NULL, relay_at = NULL, updated_at = :now
WHERE seq IN (SELECT seq FROM outbox INDEXED BY outbox_due
  WHERE relay_at IS NOT NULL AND (coalesce(not_before, 0) <= :due_until OR via_emails)
  UNION ALL SELECT seq FROM outbox WHERE status = 'dead_letter' LIMIT :rows_max)
