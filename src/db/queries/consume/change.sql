-- Stores the new state of mails that a Worker claimed (locked for sending) but did not get accepted, and releases the
-- claim. For example, the provider was unavailable, so a mail becomes 'retry' with the time of its next attempt.
--
-- Each item `c` of :changes is the Worker's decision for one mail. It applies only if the Worker's claim, :token, still
-- holds that mail.
UPDATE outbox
SET
  status = change.status, cause = change.cause,
  last_error = coalesce(change.error, last_error),
  -- A dead letter waits for an operator. `dead_class` is whether our side or the recipient's was at fault.
  dead_class = iif(change.status = 'dead_letter', change.dead_class, NULL),
  settled_at = iif(change.status IN ('failed', 'suppressed', 'expired', 'canceled'), :now, NULL),
  -- When to send the mail again, and when to queue it again.
  next_attempt_at = change.next_attempt_at, relay_at = change.relay_at,
  -- `counts_as_try` is 1 if the attempt counts towards the mail's maximum number of attempts.
  attempt_count = attempt_count + change.counts_as_try,
  -- `claims_before` is an offset, not a time: the retry delay grows with `claim_count - claims_before`. Adding 1 for a
  -- cause in :without_backoff cancels out this claim, so that it does not lengthen later delays.
  claims_before = claims_before + (change.cause IN (SELECT value FROM json_each(:without_backoff))),
  -- `refusals` lists the providers' rejections of this mail. The Worker passes the list only if it has changed.
  refusals = coalesce(change.refusals, outbox.refusals),
  template_version = coalesce(outbox.template_version, change.template_version),
  -- A mail that is `suspect` of crashing Workers runs in isolation. `lone_claim` is 1 during such a run, and
  -- `lone_deaths` counts its crashes there. Getting as far as an attempt (`was_opened`) clears the suspicion. A run
  -- that only postponed the mail, as during a pause, proves nothing, so the next run must be isolated too.
  suspect = iif(change.was_opened OR change.status <> 'retry', 0, lone_claim),
  lone_claim = 0,
  lone_deaths = iif(change.was_opened, 0, lone_deaths),
  claim_token = NULL, claim_expires_at = NULL, updated_at = :now
FROM (
  SELECT
    o.id,
    -- If an attempt may have been accepted (`doubts`), the mail must not be reported as unsent. So every decision
    -- except 'retry' becomes 'unknown', which means that it may or may not have gone out.
    iif(o.doubts > 0 AND c.value ->> 'status' <> 'retry', 'unknown', c.value ->> 'status') AS status,
    c.value ->> 'cause' AS cause,
    c.value ->> 'error' AS error,
    c.value ->> 'dead_class' AS dead_class,
    c.value ->> 'next_attempt_at' AS next_attempt_at,
    c.value ->> 'relay_at' AS relay_at,
    c.value ->> 'counts_as_try' AS counts_as_try,
    c.value ->> 'template_version' AS template_version,
    c.value ->> 'refusals' AS refusals,
    EXISTS (SELECT 1 FROM attempts a WHERE a.id = c.value ->> 'attempt') AS was_opened
  FROM json_each(:changes) c
  JOIN outbox o ON o.id = c.value ->> 'id'
) AS change
WHERE outbox.id = change.id AND outbox.claim_token = :token
