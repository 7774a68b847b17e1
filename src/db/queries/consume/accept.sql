-- Any state without a message id -> sent. Proof of acceptance counts whoever holds the claim. OR IGNORE skips a mail
-- whose message id belongs to another mail; accept_conflict handles that one. :changes lists accepted mails only.
-- It takes the accepted attempt off the doubts, so that closing that attempt need not write the mail again.
UPDATE OR IGNORE outbox SET
  status = 'sent', cause = 'accepted', provider_message_id = c.value ->> 'message_id',
  provider = iif(first_copy_provider IS NULL, provider,
    coalesce((SELECT a.provider FROM attempts a WHERE a.id = c.value ->> 'attempt'), provider)),
  settled_at = coalesce(settled_at, :now), dead_class = NULL, last_error = NULL,
  claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0, lone_deaths = 0,
  next_attempt_at = NULL, relay_at = NULL, attempt_count = attempt_count + (c.value ->> 'counts_as_try'),
  doubts = doubts - EXISTS (SELECT 1 FROM attempts a
    WHERE a.id = c.value ->> 'attempt' AND a.closed_at IS NULL AND a.ruled_out_at IS NULL),
  updated_at = :now
FROM json_each(:changes) c
WHERE outbox.id = c.value ->> 'id' AND outbox.provider_message_id IS NULL
