-- Gives a mail the status `unknown` (it may or may not have been sent) if the provider accepted it under a message id
-- that belongs to another mail. :changes lists the mails that the provider has just accepted. accept.sql runs first and
-- stores their message ids, so a mail that still has none had such a conflict.
UPDATE outbox
SET
  status = 'unknown', cause = 'message_id_conflict', last_error = 'message_id_conflict', settled_at = NULL,
  -- Clear the traces of an earlier end (`pruned_at`, `dead_class`), the sending lock (`claim_*`), the marks for a mail
  -- that may crash Workers (`suspect`, `lone_claim`) and the timers.
  pruned_at = NULL, dead_class = NULL, claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0,
  next_attempt_at = NULL, relay_at = NULL, updated_at = :now
FROM json_each(:changes) c
WHERE outbox.id = c.value ->> 'id' AND outbox.provider_message_id IS NULL AND outbox.status <> 'unknown'
