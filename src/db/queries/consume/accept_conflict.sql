-- Marks a mail as `unknown` if the provider accepted it under a message id that belongs to another mail. Those are the
-- mails that accept.sql has just left without a message id. This statement runs when the consumer records its results:
-- :changes lists the mails that the provider accepted.
--
-- `suspect` and the `lone_` columns track whether a mail crashes Workers.
UPDATE outbox
SET
  status = 'unknown', cause = 'message_id_conflict', last_error = 'message_id_conflict', settled_at = NULL,
  pruned_at = NULL, dead_class = NULL, claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0,
  next_attempt_at = NULL, relay_at = NULL, updated_at = :now
FROM json_each(:changes) c
WHERE outbox.id = c.value ->> 'id' AND outbox.provider_message_id IS NULL AND outbox.status <> 'unknown'
