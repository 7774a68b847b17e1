-- Marks mails as `sent`. This statement runs when the consumer records its results: :changes lists the mails that the
-- provider accepted. Acceptance counts whatever the mail's state is, and whoever holds its claim.
--
-- OR IGNORE skips a mail whose message id belongs to another mail; accept_conflict.sql handles that case.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
-- - `suspect` and the `lone_` columns track whether a mail crashes Workers.
UPDATE OR IGNORE outbox
SET
  status = 'sent', cause = 'accepted', provider_message_id = c.value ->> 'message_id',
  provider = iif(
    first_copy_provider IS NULL, provider,
    coalesce((SELECT a.provider FROM attempts a WHERE a.id = c.value ->> 'attempt'), provider)
  ),
  settled_at = coalesce(settled_at, :now),
  dead_class = NULL, last_error = NULL, claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0,
  lone_deaths = 0, next_attempt_at = NULL, relay_at = NULL,
  attempt_count = attempt_count + (c.value ->> 'counts_as_try'),
  -- The open attempt was counted as in doubt. Subtracting it here saves a second write of the mail when the attempt is
  -- closed.
  doubts = doubts - EXISTS (
    SELECT 1
    FROM attempts a
    WHERE a.id = c.value ->> 'attempt' AND a.closed_at IS NULL AND a.ruled_out_at IS NULL
  ),
  updated_at = :now
FROM json_each(:changes) c
WHERE outbox.id = c.value ->> 'id' AND outbox.provider_message_id IS NULL
