-- Cancels the mails that the including statement lists in the table `mail`, if they are waiting to be sent or are dead
-- letters (unsent mails that wait for an operator).
--
-- A mail that may have gone out must not be reported as canceled. For example, after an attempt that timed out, the
-- mail stops but becomes `unknown`. `doubts` counts such attempts.
UPDATE outbox
SET
  status = iif(doubts > 0, 'unknown', 'canceled'),
  cause = :cause, last_error = NULL, dead_class = NULL,
  settled_at = iif(doubts = 0, :now, NULL),
  -- {stop_sending} clears any Worker's lock on the mail, and the times at which it would be sent or queued.
  {stop_sending},
  updated_at = :now
WHERE id IN (
  SELECT o.id
  FROM mail
  CROSS JOIN outbox o ON o.id = mail.id
  WHERE
    -- Several mails can share one batch request to the provider. {is_in_no_batch_in_doubt} is false if such a request
    -- may have been accepted. Otherwise this mail can be canceled, and the others get a new request.
    {is_in_no_batch_in_doubt}
    -- An unfinished mail (`relay_at` is set) is canceled only if no Worker has it locked for sending.
    AND (o.status = 'dead_letter' OR (o.relay_at IS NOT NULL AND coalesce(o.claim_expires_at, 0) <= :now))
)
