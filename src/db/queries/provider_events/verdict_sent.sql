-- unknown -> sent, by an operator's verdict. The unique index refuses a message id that another mail has. That index
-- includes provider and account, so both are set. Of two copies, the id is taken for that of the last one that may have
-- been accepted, unless an event has it.
UPDATE outbox
SET status = 'sent', cause = 'verdict_sent', provider_message_id = :message_id,
  provider = coalesce(iif(first_copy_provider IS NULL, NULL, coalesce(
      (SELECT r.provider FROM receipts r WHERE r.outbox_id IS NULL AND r.message_id = :message_id),
      (SELECT a.provider FROM possible_attempts a WHERE a.outbox_id = :id ORDER BY a.opened_at DESC LIMIT 1),
      first_copy_provider)), provider, :provider),
  provider_scope = coalesce(provider_scope, :provider_scope), settled_at = :now, last_error = NULL, updated_at = :now
WHERE id = :id AND status = 'unknown' AND resolved_at IS NULL
