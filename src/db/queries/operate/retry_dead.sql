-- Carries out an operator's retry of dead letters (unsent mails that wait for an operator), failed mails, and mails
-- that an operator canceled en masse. A mail keeps its stored provider request, and shows its last error until the next
-- attempt.
--
-- Each item `d` of :decisions has a mail's `id`, the status in which it was read (`was`), its new `status` and the
-- cause for that (`why`). The new status is 'retry', a final one such as 'expired', or NULL to leave the mail alone.
--
-- - `relay_at` is the time of a mail's next periodic check. It is set only while the mail is waiting or being sent.
-- - `suspect` marks a mail that may have crashed a Worker.
UPDATE outbox
SET
  status = decided.status, cause = decided.cause, dead_class = NULL, updated_at = :now,
  last_error = iif(decided.status = 'retry', last_error, decided.cause),
  settled_at = iif(decided.status = 'retry', NULL, :now),
  next_attempt_at = iif(decided.status = 'retry', max(:now, coalesce(not_before, 0)), NULL),
  relay_at = iif(decided.status = 'retry', max(:now, coalesce(not_before, 0)), NULL),
  -- The mail's attempts, backoff (`claims_before`) and count of crashes (`lone_deaths`) start again.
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
