-- One mail, without personal data.
SELECT id, seq, family, revision, status, cause, dead_class, delivery, delivery_at, delivery_detail, resend,
  resend_of, replay_batch, resolved_at, attempt_count, publish_count,
  iif(request_id <> idempotency_key, request_id, NULL) AS batch_id, claim_count, next_attempt_at, not_before,
  not_after, provider_message_id, last_error, created_at, updated_at,
  settled_at
FROM outbox
WHERE id = :id
