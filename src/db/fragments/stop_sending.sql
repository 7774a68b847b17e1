-- Assignments for an UPDATE of `outbox` that ends a mail, so that no Worker picks it up again.
--
-- Release the claim, which is a Worker's lock on the mail.
claim_token = NULL, claim_expires_at = NULL,
-- Clear the marks of a mail that may crash Workers, and therefore runs in isolation.
suspect = 0, lone_claim = 0,
-- Clear the times at which it would next be attempted and queued.
next_attempt_at = NULL, relay_at = NULL
