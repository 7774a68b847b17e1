-- Stores the new state of mails that a Worker claimed (locked for sending) but did not get accepted, and releases the
-- claim. For example, the provider was unavailable, so a mail becomes 'retry' with the time of its next attempt.
--
-- Each item (`value`) of :changes is the Worker's decision for one mail. It applies only if the Worker's claim,
-- :token, still holds that mail.
UPDATE outbox
SET
  status = change.status, cause = change.cause,
  last_error = coalesce(change.error, last_error),
  -- A dead letter waits for an operator. `dead_class` is whether our side or the recipient's was at fault.
  dead_class = iif(change.status = 'dead_letter', change.dead_class, NULL),
  settled_at = iif(change.status IN ('failed', 'suppressed', 'expired', 'canceled'), :now, NULL),
  -- When to send the mail again, and when to queue it again.
  next_attempt_at = change.next_attempt_at, relay_at = change.relay_at,
  attempt_count = attempt_count + change.counts_as_attempt,
  -- The retry delay grows with each claim. `claims_before` is the number of claims that it ignores.
  claims_before = claims_before + iif(change.skips_backoff, 1, 0),
  -- `refusals` lists the providers' rejections of this mail. The Worker passes the list only if it has changed.
  refusals = coalesce(change.refusals, outbox.refusals),
  template_version = coalesce(outbox.template_version, change.template_version),
  -- A mail that is `suspect` of crashing Workers is claimed alone (`lone_claim`). If that run only postponed the mail,
  -- as during a pause, it proves nothing, and the mail stays suspect.
  suspect = iif(change.status = 'retry' AND NOT change.was_attempted, lone_claim, 0),
  lone_claim = 0,
  -- Getting as far as an attempt resets the count of crashes in such runs.
  lone_deaths = iif(change.was_attempted, 0, lone_deaths),
  claim_token = NULL, claim_expires_at = NULL, updated_at = :now
FROM (
  SELECT
    o.id,
    -- If an attempt may have been accepted (`doubts`), the mail must not be reported as unsent. So every decision
    -- except 'retry' becomes 'unknown', which means that it may or may not have gone out.
    iif(o.doubts > 0 AND value ->> 'status' <> 'retry', 'unknown', value ->> 'status') AS status,
    value ->> 'cause' AS cause,
    value ->> 'cause' IN (SELECT value FROM json_each(:without_backoff)) AS skips_backoff,
    value ->> 'error' AS error,
    value ->> 'dead_class' AS dead_class,
    value ->> 'next_attempt_at' AS next_attempt_at,
    value ->> 'relay_at' AS relay_at,
    value ->> 'counts_as_attempt' AS counts_as_attempt,
    value ->> 'template_version' AS template_version,
    value ->> 'refusals' AS refusals,
    EXISTS (SELECT 1 FROM attempts WHERE id = value ->> 'attempt') AS was_attempted
  FROM json_each(:changes)
  JOIN outbox o ON o.id = value ->> 'id'
) AS change
WHERE outbox.id = change.id AND outbox.claim_token = :token
