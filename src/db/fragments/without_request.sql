-- Assignments for an UPDATE of `outbox` that discard a mail's provider request. The request is normally stored so that
-- every retry sends the same bytes; without it, the mail is rendered again.
--
-- The provider may remember the old idempotency key, so the current time is put into it: `abc-0` becomes
-- `abc.1700000000000-0`. The last number is the column `resend`, which counts resends by operators.
request_id = NULL, request_position = NULL, request_sha256 = NULL, request_bytes = NULL, template_version = NULL,
-- `window_anchor_at` is when the provider may first have seen the old key.
window_anchor_at = NULL, updated_at = :now,
idempotency_key = CASE
  -- A different `request_id` means a batch request. That has a key of its own, so the mail's key is still unused.
  WHEN outbox.request_id <> idempotency_key THEN idempotency_key
  -- The key has no time yet. Cut off the hyphen and the last number, and append them again after the time.
  WHEN instr(idempotency_key, '.') = 0
    THEN substr(idempotency_key, 1, length(idempotency_key) - length(resend) - 1) || '.' || :now || '-' || resend
  -- The key has been replaced before, so only its time changes.
  ELSE substr(idempotency_key, 1, instr(idempotency_key, '.') - 1) || '.' || :now || '-' || resend
END
