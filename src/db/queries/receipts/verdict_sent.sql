-- unknown -> sent, by an operator's verdict. The unique index refuses a message id that another mail has. That index
-- includes provider and account, so both are set.
UPDATE outbox
SET status = 'sent', cause = 'verdict_sent', provider_message_id = :message_id,
  provider = coalesce(provider, :provider),
  provider_scope = coalesce(provider_scope, :provider_scope), settled_at = :now, last_error = NULL, updated_at = :now
WHERE id = :id AND status = 'unknown' AND resolved_at IS NULL
