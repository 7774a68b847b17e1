-- Carries out an operator's retry of dead letters and of failed or purged mails. :decisions has each mail's new status:
-- 'retry', or a final one such as 'expired'. A mail keeps its stored provider request, and shows its last error until
-- the next attempt.
--
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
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
  WHERE d.value ->> 'status' IS NOT NULL AND o.status = d.value ->> 'was' AND {why_not_retryable} IS NULL
) AS decided
WHERE outbox.id = decided.id
RETURNING id
