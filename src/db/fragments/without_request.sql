-- The assignments that detach a mail from its frozen (stored) provider request, so that it is rendered again. The
-- provider may remember the old idempotency key, so a key that was used is replaced.
--
-- `request_id` differs from `idempotency_key` only for a mail in a batch request.
request_id = NULL, request_position = NULL, request_sha256 = NULL, request_bytes = NULL, template_version = NULL,
window_anchor_at = NULL, updated_at = :now,
idempotency_key = CASE
  -- A batch request has a key of its own, so the mail's key is still unused.
  WHEN outbox.request_id <> idempotency_key THEN idempotency_key
  -- KEY-RESEND becomes KEY.NOW-RESEND.
  WHEN instr(idempotency_key, '.') = 0
    THEN substr(idempotency_key, 1, length(idempotency_key) - length(resend) - 1) || '.' || :now || '-' || resend
  -- The key has been replaced before, so only its time changes.
  ELSE substr(idempotency_key, 1, instr(idempotency_key, '.') - 1) || '.' || :now || '-' || resend
END
