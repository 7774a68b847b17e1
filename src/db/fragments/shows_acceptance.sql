-- Condition: there is a sign that the provider accepted the mail `m`, so a later refusal of the same request does not
-- prove that the mail was never sent.
(
  m.status IN ('sent', 'unknown')
  OR EXISTS (
    SELECT 1
    -- This view has the attempts that were, or may have been, accepted.
    FROM possible_attempts attempt
    -- Its outcomes other than 'ambiguous' mean "accepted" or "this idempotency key is already in use". An ambiguous
    -- attempt is a sign only if it got a 2xx status.
    WHERE attempt.outbox_id = m.id AND (attempt.outcome <> 'ambiguous' OR attempt.http_status < 300)
  )
)
