-- Releases claimed mails that the provider did not accept, and moves each to the state that the consumer has decided on
-- in :changes. Only mails that the claim :token still holds are changed.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `lone_deaths` counts the crashes while the mail ran in isolation.
UPDATE outbox
SET
  status = change.status, cause = change.cause,
  last_error = coalesce(change.error, last_error),
  dead_class = iif(change.status = 'dead_letter', change.dead_class, NULL),
  settled_at = iif(change.status IN ('failed', 'suppressed', 'expired', 'canceled'), :now, NULL),
  next_attempt_at = change.next_attempt_at, relay_at = change.relay_at,
  attempt_count = attempt_count + change.counts_as_try,
  -- Backoff grows with the claims beyond `claims_before`, so a cause in :without_backoff does not lengthen later waits.
  claims_before = claims_before + (change.cause IN (SELECT value FROM json_each(:without_backoff))),
  refusals = coalesce(change.refusals, outbox.refusals),
  template_version = coalesce(outbox.template_version, change.template_version),
  -- A mail that ran in isolation (`lone_claim`) because it may crash Workers stays `suspect` if it is postponed without
  -- an attempt.
  suspect = iif(change.was_opened OR change.status <> 'retry', 0, lone_claim),
  lone_claim = 0,
  lone_deaths = iif(change.was_opened, 0, lone_deaths),
  claim_token = NULL, claim_expires_at = NULL, updated_at = :now
FROM (
  SELECT
    o.id,
    -- A mail that may have been accepted can only be retried or become `unknown`.
    iif(o.doubts > 0 AND c.value ->> 'status' <> 'retry', 'unknown', c.value ->> 'status') AS status,
    c.value ->> 'cause' AS cause, c.value ->> 'error' AS error, c.value ->> 'dead_class' AS dead_class,
    c.value ->> 'next_attempt_at' AS next_attempt_at,
    c.value ->> 'relay_at' AS relay_at, c.value ->> 'counts_as_try' AS counts_as_try,
    c.value ->> 'template_version' AS template_version,
    c.value ->> 'refusals' AS refusals,
    EXISTS (SELECT 1 FROM attempts a WHERE a.id = c.value ->> 'attempt') AS was_opened
  FROM json_each(:changes) c
  JOIN outbox o ON o.id = c.value ->> 'id'
) AS change
WHERE outbox.id = change.id AND outbox.claim_token = :token
