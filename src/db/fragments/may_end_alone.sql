-- Condition: the mail `o` can be ended without affecting other mails. It is in no stored batch request, or in one that
-- the provider has certainly not accepted.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `request_id` differs from `idempotency_key` only for a mail in a batch request.
(
  coalesce(o.request_id = o.idempotency_key, 1)
  OR NOT EXISTS (
    SELECT 1
    FROM outbox mate
    WHERE mate.request_id = o.request_id AND (mate.doubts > 0 OR mate.status IN ('sent', 'unknown'))
  )
)
