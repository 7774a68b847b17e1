-- Stores an operator's finding that a mail was sent, with the provider's message id as evidence. It applies to a mail
-- that may or may not have been accepted ('unknown'), and about which nobody has decided yet (`resolved_at`).
--
-- A unique index refuses a message id that another mail has. That index includes the provider and our account there
-- (`provider_scope`), so both are set.
--
-- - `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce.
-- - `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
UPDATE outbox
SET
  status = 'sent', cause = 'verdict_sent', provider_message_id = :message_id,
  -- For a mail that was sent twice, the provider is that of an event with this id, or else that of the last attempt
  -- that may have been accepted.
  provider = coalesce(
    iif(
      first_copy_provider IS NULL, NULL,
      coalesce(
        (SELECT r.provider FROM receipts r WHERE r.outbox_id IS NULL AND r.message_id = :message_id),
        (SELECT a.provider FROM possible_attempts a WHERE a.outbox_id = :id ORDER BY a.opened_at DESC LIMIT 1),
        first_copy_provider
      )
    ),
    provider, :provider
  ),
  provider_scope = coalesce(provider_scope, :provider_scope),
  settled_at = :now, last_error = NULL, updated_at = :now
WHERE id = :id AND status = 'unknown' AND resolved_at IS NULL
