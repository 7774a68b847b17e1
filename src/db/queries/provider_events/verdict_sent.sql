-- Stores an operator's finding that a mail was sent, with the provider's message id as evidence. It applies to a mail
-- that may or may not have been accepted ('unknown'), and about which nobody has decided yet (`resolved_at`).
--
-- A unique index refuses a message id that another mail has. That index includes the provider and our account there
-- (`provider_scope`), so both are set.
UPDATE outbox
SET
  status = 'sent', cause = 'verdict_sent', provider_message_id = :message_id,
  provider = CASE
    WHEN first_copy_provider IS NULL THEN coalesce(provider, :provider)
    -- The mail was sent twice on purpose, and may have used two providers. Take the first of these that exists:
    ELSE coalesce(
      -- The provider that has reported an event with this message id.
      (SELECT r.provider FROM receipts r WHERE r.outbox_id IS NULL AND r.message_id = :message_id),
      -- The provider of the last attempt that may have been accepted.
      (SELECT a.provider FROM possible_attempts a WHERE a.outbox_id = :id ORDER BY a.opened_at DESC LIMIT 1),
      first_copy_provider
    )
  END,
  provider_scope = coalesce(provider_scope, :provider_scope),
  settled_at = :now, last_error = NULL, updated_at = :now
WHERE id = :id AND status = 'unknown' AND resolved_at IS NULL
