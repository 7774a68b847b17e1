-- unknown -> sent, by a person's word. A message id that another row has is refused by the index, so the
-- account has to stand there.
UPDATE outbox
SET status = 'sent', cause = 'verdict_sent', provider_message_id = :message_id,
  provider = coalesce(provider, :provider),
  provider_scope = coalesce(provider_scope, :provider_scope), settled_at = :now, last_error = NULL, updated_at = :now
WHERE id = :id AND status = 'unknown' AND resolved_at IS NULL
