-- pending, enqueued, retry, processing (claim expired), dead_letter -> external: another system has sent a mail that is
-- recorded here too and has not gone out. Mails that operators had sent again in its place end the same way. A mail
-- stays as it is if it, or any mail of its request, is under a live claim or may have gone out. Otherwise the next
-- claim gives up the request, and its other mails go on without this one.
WITH RECURSIVE {known_mails}
UPDATE outbox
SET status = 'external', cause = 'backfilled', last_error = NULL, dead_class = NULL, settled_at = :now,
  claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0, next_attempt_at = NULL,
  relay_at = NULL, updated_at = :now
WHERE id IN (SELECT o.id FROM mail CROSS JOIN outbox o ON o.id = mail.id
  WHERE o.doubts = 0 AND (o.status = 'dead_letter'
    OR (o.relay_at IS NOT NULL AND coalesce(o.claim_expires_at, 0) <= :now))
    AND NOT EXISTS (SELECT 1 FROM outbox m
      WHERE m.request_id = o.request_id
        AND (m.doubts > 0 OR m.status IN ('sent', 'unknown') OR m.claim_expires_at > :now)))
