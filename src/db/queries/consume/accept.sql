-- any state without a message id -> sent. Proof of acceptance outranks every claim. OR IGNORE leaves out a
-- mail whose message id another one has; the next statement finds it.
-- The list holds only the changes of mails that were accepted.
UPDATE OR IGNORE outbox SET
  status = 'sent', cause = 'accepted', provider_message_id = c.value ->> 'message_id',
  settled_at = coalesce(settled_at, :now), dead_class = NULL, last_error = NULL,
  claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0, lone_deaths = 0,
  next_attempt_at = NULL, relay_at = NULL, attempt_count = attempt_count + (c.value ->> 'burns'), updated_at = :now
FROM json_each(:changes) c
WHERE outbox.id = c.value ->> 'id' AND outbox.provider_message_id IS NULL
