-- The assignments that take its frozen request from a mail.
request_id = NULL, request_position = NULL, request_sha256 = NULL, request_bytes = NULL, template_version = NULL,
  window_anchor_at = NULL, updated_at = :now,
  idempotency_key = CASE
    WHEN outbox.request_id <> idempotency_key THEN idempotency_key
    WHEN instr(idempotency_key, '.') = 0
      THEN substr(idempotency_key, 1, length(idempotency_key) - length(resend) - 1) || '.' || :now || '-' || resend
    ELSE substr(idempotency_key, 1, instr(idempotency_key, '.') - 1) || '.' || :now || '-' || resend END
