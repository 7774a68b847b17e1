-- Carries out an operator's retry of mails that were not sent: dead letters (mails that Sealpost has given up on),
-- failed mails, and mails that an operator canceled en masse.
--
-- The caller has read the mails and decided about each. An item `d` of :decisions has the status that was read (`was`),
-- the new `status`, and its cause (`why`). The new status is one of these:
--
-- - 'retry': the mail waits to be sent again, and shows its last error until the next attempt.
-- - A final status, such as 'expired' if its deadline has passed: the mail ends now (`settled_at`).
-- - NULL: the mail is left alone.
UPDATE outbox
SET
  status = decided.status, cause = decided.cause, dead_class = NULL, updated_at = :now,
  last_error = iif(decided.status = 'retry', last_error, decided.cause),
  settled_at = iif(decided.status = 'retry', NULL, :now),
  -- The mail is due now, unless the app has scheduled it for later. `relay_at` is when the cron job queues it.
  next_attempt_at = iif(decided.status = 'retry', max(:now, coalesce(not_before, 0)), NULL),
  relay_at = iif(decided.status = 'retry', max(:now, coalesce(not_before, 0)), NULL),
  -- The mail starts afresh, or its earlier failures would soon end it again:
  --
  -- - It gets all its attempts back.
  -- - Its retry delay, which grows with `claim_count - claims_before`, returns to the shortest.
  -- - It is no longer `suspect` of crashing Workers, and the crashes blamed on it (`lone_deaths`) are forgotten.
  attempt_count = 0,
  claims_before = claim_count, lone_deaths = 0, suspect = 0
FROM (
  SELECT d.value ->> 'id' AS id, d.value ->> 'status' AS status, d.value ->> 'why' AS cause
  FROM json_each(:decisions) d
  CROSS JOIN outbox o ON o.id = d.value ->> 'id'
  -- A mail that has changed since the decision is skipped.
  -- {why_not_retryable} is NULL if the mail can be retried, or else a code for the obstacle, such as deleted content.
  WHERE d.value ->> 'status' IS NOT NULL AND o.status = d.value ->> 'was'
    AND (d.value ->> 'status' <> 'retry' OR {why_not_retryable} IS NULL)
) AS decided
WHERE outbox.id = decided.id
RETURNING id
