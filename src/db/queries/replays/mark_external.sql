-- Runs during a backfill, in which an app lists mails that another system has already sent. If our own mail for one of
-- them is still waiting or is a dead letter (an unsent mail that waits for an operator), it ends as `external`, so that
-- it is not sent too.
--
-- - {known_mails} defines the table `mail`: our mails with the same deduplication keys as the listed ones, and any
--   mails that operators sent in their place.
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `relay_at` is set only while a mail is unfinished (waiting or being sent). It is when to queue the mail again.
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
  WHERE o.doubts = 0
    -- Skip a mail that a Worker has locked for sending (until `claim_expires_at`).
    AND (o.status = 'dead_letter' OR (o.relay_at IS NOT NULL AND coalesce(o.claim_expires_at, 0) <= :now))
    -- Several mails `m` can share one batch request to the provider. Skip the mail if that request is being sent or may
    -- have been accepted. Otherwise the next Worker builds a new request without this mail.
    AND NOT EXISTS (
      SELECT 1
      FROM outbox m
      WHERE m.request_id = o.request_id
        AND (m.doubts > 0 OR m.status IN ('sent', 'unknown') OR m.claim_expires_at > :now)
    )
)
