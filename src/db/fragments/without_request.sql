-- Assignments for an UPDATE of `outbox` that detach a mail from its stored provider request, as when an operator
-- retries a failed mail. The request is stored so that every attempt sends the same bytes. Without it, the mail is
-- rendered again, and the bytes may differ.
--
-- A provider refuses different bytes under an idempotency key that it remembers. So a used key is made new by putting
-- the current time into it. Its last number stays: that is the column `resend`, which counts resends by operators.
request_id = NULL, request_position = NULL, request_sha256 = NULL, request_bytes = NULL, template_version = NULL,
-- `window_anchor_at` starts the period for which the provider remembers the old key, so it no longer applies.
window_anchor_at = NULL, updated_at = :now,
idempotency_key = CASE
  -- A request's id is the key with which it was sent. If that is not the mail's key, the request was a batch of several
  -- mails, and the mail's key is still unused.
  WHEN outbox.request_id <> idempotency_key THEN idempotency_key
  -- The first replacement: `abc-0` becomes `abc.1700000000000-0`.
  WHEN instr(idempotency_key, '.') = 0
    THEN substr(idempotency_key, 1, length(idempotency_key) - length(resend) - 1) || '.' || :now || '-' || resend
  -- A later replacement: `abc.1700000000000-0` becomes `abc.1800000000000-0`.
  ELSE substr(idempotency_key, 1, instr(idempotency_key, '.') - 1) || '.' || :now || '-' || resend
END
