-- pending, enqueued, retry, processing (claim expired) -> suppressed, or -> unknown after an ambiguous attempt. A mail
-- under a live claim is left to its Worker, and so is one that `must_be_repeated_for_others` or has further
-- recipients. It looks at the recipient's newest :rows_max mails.
UPDATE outbox
SET status = iif(doubts > 0, 'unknown', 'suppressed'), cause = 'unsubscribed', last_error = 'unsubscribed',
  settled_at = iif(doubts = 0, :now, NULL), claim_token = NULL, claim_expires_at = NULL, suspect = 0,
  lone_claim = 0, next_attempt_at = NULL, relay_at = NULL, updated_at = :now
WHERE id IN (SELECT o.id FROM {subscriber} known CROSS JOIN outbox o ON o.seq IN (SELECT seq FROM outbox
    WHERE recipient_hash = known.recipient_hash ORDER BY seq DESC LIMIT :rows_max)
  WHERE o.family = known.family AND o.relay_at IS NOT NULL AND coalesce(o.claim_expires_at, 0) <= :now
    AND NOT (o.bulk = 0 AND o.doubts > 0 AND o.request_id <> o.idempotency_key)
    AND NOT EXISTS (SELECT 1 FROM outbox_recipients r WHERE r.outbox_id = o.id))
RETURNING id, status
