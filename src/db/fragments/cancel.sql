-- Cancels the mails in the table `mail`: pending, enqueued, retry, processing (claim expired), dead_letter -> canceled,
-- or -> unknown after an ambiguous attempt. A mail under a live claim is left to its Worker. A mail in a frozen batch
-- request is left too, unless that was certainly not accepted: the others then get a new request.
UPDATE outbox
SET status = iif(doubts > 0, 'unknown', 'canceled'), cause = :cause, last_error = NULL, dead_class = NULL,
  settled_at = iif(doubts = 0, :now, NULL), claim_token = NULL, claim_expires_at = NULL, suspect = 0,
  lone_claim = 0, next_attempt_at = NULL, relay_at = NULL, updated_at = :now
WHERE id IN (SELECT o.id FROM mail CROSS JOIN outbox o ON o.id = mail.id
  WHERE {may_end_alone}
    AND (o.status = 'dead_letter' OR (o.relay_at IS NOT NULL AND coalesce(o.claim_expires_at, 0) <= :now)))
