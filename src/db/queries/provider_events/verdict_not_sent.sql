-- Marks an `unknown` mail as `failed`, because an operator has decided that it was not sent.
UPDATE outbox
SET
  status = 'failed', cause = 'verdict_not_sent', last_error = 'verdict_not_sent', settled_at = :now,
  updated_at = :now
WHERE id = :id AND status = 'unknown' AND resolved_at IS NULL
