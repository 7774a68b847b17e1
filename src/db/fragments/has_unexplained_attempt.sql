-- Condition: an attempt to send the mail `o` through :provider could have produced :message_id, which an event names.
-- The mail was sent twice on purpose, first through `first_copy_provider`. `receipts` holds the stored events.
--
-- Example: one attempt timed out, so its message id is unknown, and the condition holds. Once an event has supplied a
-- different id for that attempt, it no longer does.
(
  -- The attempts at this provider that have no clear result, or that returned this very id.
  SELECT count(*)
  FROM attempts a
  WHERE a.outbox_id = o.id
    AND coalesce(a.provider, o.first_copy_provider) = :provider
    AND (coalesce(a.outcome, 'ambiguous') = 'ambiguous' OR a.provider_message_id = :message_id)
) > (
  -- The other message ids that are known only from events. Each explains one such attempt.
  SELECT count(DISTINCT r.message_id)
  FROM receipts r
  WHERE r.outbox_id = o.id
    AND r.provider = :provider
    AND r.message_id <> :message_id
    AND NOT EXISTS (SELECT 1 FROM attempts WHERE outbox_id = o.id AND provider_message_id = r.message_id)
)
