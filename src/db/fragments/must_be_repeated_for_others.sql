-- Condition: the mail `o` cannot leave its provider request, which must be repeated unchanged for its other mails. Rust
-- has the same rule under the same name.
(
  -- It is not part of a mass mailing.
  o.bulk = 0
  -- The provider may have accepted one of its attempts.
  AND o.doubts > 0
  -- The request is a batch: a request for one mail has that mail's key as its id.
  AND o.request_id <> o.idempotency_key
)
