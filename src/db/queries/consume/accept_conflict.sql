-- open, dead_letter, failed, ... -> unknown: the mail was accepted, but under a message id that belongs to another
-- mail. :changes lists accepted mails only.
UPDATE outbox SET
  status = 'unknown', cause = 'message_id_conflict', last_error = 'message_id_conflict', settled_at = NULL,
  pruned_at = NULL, dead_class = NULL, claim_token = NULL, claim_expires_at = NULL, suspect = 0,
  lone_claim = 0,
  next_attempt_at = NULL, relay_at = NULL, updated_at = :now
FROM json_each(:changes) c
WHERE outbox.id = c.value ->> 'id' AND outbox.provider_message_id IS NULL
  AND outbox.status <> 'unknown'
