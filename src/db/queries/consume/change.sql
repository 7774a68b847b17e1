-- Stores the new state of mails that a Worker claimed but did not get accepted, and releases the claim. For example,
-- the provider was unavailable, so a mail becomes 'retry' with the time of its next attempt.
--
-- Each item of the JSON list :changes is the Worker's decision for one mail, and becomes a row `change`. It applies
-- only if the Worker's claim, :token, still holds that mail, since another Worker may take over an expired claim.
UPDATE outbox
SET
  status = change.status, cause = change.cause,
  last_error = coalesce(change.error, last_error), fault = coalesce(change.fault, outbox.fault),
  -- Since when the mail has been put off against everybody's will. A wait that is :intended ends that, and so does a
  -- state from which only an operator retries it. Sealpost's own pause is not intended, and :turns change nothing.
  failing_since = CASE
    WHEN change.status IN ('failed', 'dead_letter') THEN NULL
    WHEN change.status <> 'retry' OR change.cause IN (SELECT value FROM json_each(:turns)) THEN failing_since
    WHEN iif(
      change.cause = 'paused',
      EXISTS (SELECT 1 FROM pauses WHERE scope IN ('*', outbox.family) AND set_by = 'operator' AND until > :now),
      change.cause IN (SELECT value FROM json_each(:intended))
    ) THEN NULL
    ELSE coalesce(failing_since, :now)
  END,
  -- A dead letter waits for an operator. `dead_class` is whether our side or the recipient's was at fault.
  dead_class = iif(change.status = 'dead_letter', change.dead_class, NULL),
  settled_at = iif(change.status IN ('failed', 'suppressed', 'expired', 'canceled'), :now, NULL),
  -- When to send the mail again, when to queue it again, and the pauses whose end wakes it sooner.
  next_attempt_at = change.next_attempt_at, relay_at = change.relay_at, held_by = change.held_by,
  -- A quota's backlog waits on purpose, so it does not count as late.
  kept_until = iif(change.cause = 'quota_backlog', change.next_attempt_at, kept_until),
  -- Only some failures use up one of the mail's limited retries. The Worker says whether this one does.
  attempt_count = attempt_count + change.counts_as_attempt,
  -- The retry delay grows with each claim, and `claims_before` is the number of claims that do not count for it. This
  -- claim does not count if the mail merely has to wait, for one of the causes in :without_backoff.
  claims_before = claims_before + iif(change.skips_backoff, 1, 0),
  -- `refusals` lists the providers' rejections of this mail, and their rate limits that held it back. The Worker passes
  -- the list only if it has changed.
  refusals = coalesce(change.refusals, outbox.refusals),
  template_version = coalesce(outbox.template_version, change.template_version),
  -- A mail that is `suspect` of crashing Workers is tested by claiming it alone, which sets `lone_claim` to 1.
  -- `lone_deaths` counts the crashes in such tests. This Worker has survived, and there are three cases:
  -- - It recorded an attempt to send the mail (`was_attempted`): the suspicion ends, and the count is reset.
  -- - It gave the mail up without an attempt: the suspicion ends.
  -- - It only postponed the mail, as during a pause: that proves nothing, so a mail under test stays suspect.
  suspect = iif(change.status = 'retry' AND NOT change.was_attempted, lone_claim, 0),
  lone_claim = 0,
  lone_deaths = iif(change.was_attempted, 0, lone_deaths),
  claim_token = NULL, claim_expires_at = NULL, updated_at = :now
FROM (
  SELECT
    o.id,
    -- If an attempt may have been accepted (`doubts`), the mail must not be reported as unsent. So every decision
    -- except 'retry' becomes 'unknown', which means that it may or may not have gone out.
    iif(o.doubts > 0 AND value ->> 'status' <> 'retry', 'unknown', value ->> 'status') AS status,
    value ->> 'cause' AS cause,
    value ->> 'cause' IN (SELECT value FROM json_each(:without_backoff))
      AND value ->> 'outcome' <> 'refused' AS skips_backoff,
    value ->> 'error' AS error,
    value ->> 'fault' AS fault,
    value ->> 'dead_class' AS dead_class,
    value ->> 'next_attempt_at' AS next_attempt_at,
    value ->> 'relay_at' AS relay_at,
    value ->> 'held_by' AS held_by,
    value ->> 'counts_as_attempt' AS counts_as_attempt,
    value ->> 'template_version' AS template_version,
    value ->> 'refusals' AS refusals,
    EXISTS (SELECT 1 FROM attempts WHERE id = value ->> 'attempt') AS was_attempted
  FROM json_each(:changes)
  JOIN outbox o ON o.id = value ->> 'id'
) AS change
WHERE outbox.id = change.id AND outbox.claim_token = :token
  -- An equal replacement may have taken the cancellation back. The mail then goes to the Worker after this claim.
  AND (change.cause <> 'canceled_by_producer' OR outbox.called_off_at IS NOT NULL)
