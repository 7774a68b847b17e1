-- Marks SMTP attempts as possibly accepted, just before the step at which the mail server can accept the mail. Until
-- then `ruled_out_at` is set, which means "certainly not accepted", so the mail can safely be retried after a crash.
--
-- Returns the attempts that may proceed: those whose mail this Worker still has locked with :token.
UPDATE attempts
SET ruled_out_at = NULL
WHERE id IN (SELECT value FROM json_each(:attempts))
  AND closed_at IS NULL
  AND EXISTS (SELECT 1 FROM outbox o WHERE o.id = attempts.outbox_id AND o.claim_token = :token)
RETURNING id
