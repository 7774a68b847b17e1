-- Keeps us from sending a mail that another system has already sent. For example, an app reports in a backfill that
-- `order-7` went out elsewhere. If our mail with that key still waits to be sent, or waits for an operator
-- ('dead_letter'), it ends as `external`.
--
-- {known_mails} is a recursive query that defines the table `mail`: our mails with the reported keys, and any that
-- operators sent in their place.
WITH RECURSIVE {known_mails}
UPDATE outbox
SET
  status = 'external', cause = 'backfilled', last_error = NULL, dead_class = NULL, settled_at = :now,
  -- {stop_sending} clears any Worker's lock on the mail, and the times at which it would be sent or queued.
  {stop_sending},
  updated_at = :now
WHERE id IN (
  SELECT o.id
  FROM mail
  CROSS JOIN outbox o ON o.id = mail.id
  -- `doubts` counts attempts that the provider may have accepted, as after a timeout. We may have sent such a mail
  -- ourselves, which `external` would deny.
  WHERE o.doubts = 0
    -- An unfinished mail (`relay_at` is set) ends only if no Worker has it locked for sending.
    AND (o.status = 'dead_letter' OR (o.relay_at IS NOT NULL AND coalesce(o.claim_expires_at, 0) <= :now))
    -- Several mails can share one batch request to the provider. If that request is being sent or may have been
    -- accepted, it is too late to take this mail out of it. Otherwise the next Worker builds a new request without it.
    AND NOT EXISTS (
      SELECT 1
      FROM outbox batch_mail
      WHERE batch_mail.request_id = o.request_id
        AND (batch_mail.doubts > 0 OR batch_mail.status IN ('sent', 'unknown') OR batch_mail.claim_expires_at > :now)
    )
)
