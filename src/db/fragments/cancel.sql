-- Cancels the mails that the including statement lists in the table `mail`, if they are waiting to be sent or are dead
-- letters (unsent mails that wait for an operator).
--
-- A mail that may have gone out must not be reported as canceled. For example, after an attempt that timed out, the
-- mail stops but becomes `unknown`. `doubts` counts such attempts.
UPDATE outbox
SET
  status = iif(doubts > 0, 'unknown', 'canceled'),
  cause = :cause, last_error = NULL, dead_class = NULL,
  -- An `unknown` mail is not settled, because it has yet to be found out whether it was sent.
  settled_at = iif(doubts = 0, :now, NULL),
  -- {stop_sending} clears any Worker's lock on the mail, and the times at which it would be sent or queued.
  {stop_sending},
  updated_at = :now
WHERE id IN (
  SELECT o.id
  FROM mail
  CROSS JOIN outbox o ON o.id = mail.id
  WHERE
    -- Several mails can share one batch request to the provider. Once that request may have been accepted, it can only
    -- be repeated unchanged, so no mail can leave it. {is_in_no_batch_in_doubt} skips such mails.
    {is_in_no_batch_in_doubt}
    -- An unfinished mail (`relay_at` is set) is canceled only if no Worker has it locked for sending.
    AND (o.status = 'dead_letter' OR (o.relay_at IS NOT NULL AND coalesce(o.claim_expires_at, 0) <= :now))
)
