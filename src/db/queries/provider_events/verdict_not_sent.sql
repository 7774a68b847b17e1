-- Records an operator's decision that a mail was not sent. It applies to a mail that may or may not have gone out
-- (status 'unknown'). still_unknown.sql guards it.
UPDATE outbox
SET
  status = 'failed', cause = 'verdict_not_sent', last_error = 'verdict_not_sent', settled_at = :now,
  resolved_at = NULL, updated_at = :now,
  -- The verdict also covers attempts whose rows a restore has dropped.
  doubts = 0
WHERE id = :id AND status = 'unknown'
