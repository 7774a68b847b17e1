-- Carries out an operator's retry of dead letters (unsent mails that wait for an operator), failed mails, and mails
-- that an operator canceled en masse. A mail keeps its stored provider request, and shows its last error until the next
-- attempt.
--
-- Rust has decided about each mail, in an item `d` of :decisions. For example, a mail that `was` 'failed' gets the
-- `status` 'retry', or 'expired' if its deadline has passed. A NULL status leaves the mail alone.
UPDATE outbox
SET
  status = decided.status, cause = decided.cause, dead_class = NULL, updated_at = :now,
  last_error = iif(decided.status = 'retry', last_error, decided.cause),
  settled_at = iif(decided.status = 'retry', NULL, :now),
  -- Send and queue (`relay_at`) the mail as soon as its schedule allows.
  next_attempt_at = iif(decided.status = 'retry', max(:now, coalesce(not_before, 0)), NULL),
  relay_at = iif(decided.status = 'retry', max(:now, coalesce(not_before, 0)), NULL),
  -- Reset the mail's attempts, its backoff (`claims_before`), and its record of crashing Workers (the last two).
  attempt_count = 0,
  claims_before = claim_count, lone_deaths = 0, suspect = 0
FROM (
  SELECT d.value ->> 'id' AS id, d.value ->> 'status' AS status, d.value ->> 'why' AS cause
  FROM json_each(:decisions) d
  CROSS JOIN outbox o ON o.id = d.value ->> 'id'
  -- A mail that has changed since the decision is skipped.
  -- {why_not_retryable} is NULL if the mail can be retried, or else a code for the obstacle, such as deleted content.
  WHERE d.value ->> 'status' IS NOT NULL AND o.status = d.value ->> 'was' AND {why_not_retryable} IS NULL
) AS decided
WHERE outbox.id = decided.id
RETURNING id
