-- Cancels the waiting mails and dead letters that the including statement lists in the table `mail`. A mail that the
-- provider may have accepted becomes `unknown` instead of `canceled`.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `suspect` and the `lone_` columns track whether a mail crashes Workers.
UPDATE outbox
SET
  status = iif(doubts > 0, 'unknown', 'canceled'),
  cause = :cause, last_error = NULL, dead_class = NULL,
  settled_at = iif(doubts = 0, :now, NULL),
  claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0, next_attempt_at = NULL, relay_at = NULL,
  updated_at = :now
WHERE id IN (
  SELECT o.id
  FROM mail
  CROSS JOIN outbox o ON o.id = mail.id
  WHERE
    -- A mail in a batch request is canceled only if the request was certainly not accepted. The other mails then get a
    -- new request.
    {may_end_alone}
    -- A mail whose claim has not expired is left to the Worker that is sending it.
    AND (o.status = 'dead_letter' OR (o.relay_at IS NOT NULL AND coalesce(o.claim_expires_at, 0) <= :now))
)
