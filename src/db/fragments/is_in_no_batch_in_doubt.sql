-- Condition: the mail `o` can be ended, for example canceled, without affecting other mails. Several mails can share
-- one batch request to the provider. Once that request may have been accepted, it can only be repeated unchanged, so no
-- mail can leave it.
(
  -- The mail has no request yet (`request_id` is NULL), or a request of its own, which is named after its key.
  coalesce(o.request_id = o.idempotency_key, 1)
  -- Or no mail of the batch may have been accepted. `doubts` counts attempts with an unknown outcome.
  OR NOT EXISTS (
    SELECT 1
    FROM outbox batch_mail
    WHERE batch_mail.request_id = o.request_id AND (batch_mail.doubts > 0 OR batch_mail.status IN ('sent', 'unknown'))
  )
)
