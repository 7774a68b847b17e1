-- open, dead_letter, failed, ... -> unknown: accepted, but under an id that proves another mail.
-- The list holds only the changes of mails that were accepted.
UPDATE outbox SET
  status = 'unknown', cause = 'message_id_conflict', last_error = 'message_id_conflict', settled_at = NULL,
  pruned_at = NULL, dead_class = NULL, claim_token = NULL, claim_expires_at = NULL, suspect = 0,
  lone_claim = 0,
  next_attempt_at = NULL, relay_at = NULL, updated_at = :now
FROM json_each(:changes) c
WHERE outbox.id = c.value ->> 'id' AND outbox.provider_message_id IS NULL
  AND outbox.status <> 'unknown'
