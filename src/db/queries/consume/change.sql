-- processing -> the state that the program has decided, only for the claim that holds the mail. A mail that may have
-- been accepted ends as unknown, whatever else would have ended it. A poison message (`suspect`) that is released
-- without an attempt stays one. A claim that ends with a cause :without_backoff does not lengthen later waits.
-- :changes lists only mails that were not accepted.
UPDATE outbox SET
  status = change.status, cause = change.cause, last_error = coalesce(change.error, last_error),
  dead_class = iif(change.status = 'dead_letter', change.dead_class, NULL),
  settled_at = iif(change.status IN ('failed', 'suppressed', 'expired', 'canceled'), :now, NULL),
  next_attempt_at = change.next_attempt_at, relay_at = change.relay_at,
  attempt_count = attempt_count + change.counts_as_try,
  claims_before = claims_before + (change.cause IN (SELECT value FROM json_each(:without_backoff))),
  refusals = coalesce(change.refusals, outbox.refusals),
  template_version = coalesce(outbox.template_version, change.template_version),
  suspect = iif(change.was_opened OR change.status <> 'retry', 0, lone_claim), lone_claim = 0,
  lone_deaths = iif(change.was_opened, 0, lone_deaths),
  claim_token = NULL, claim_expires_at = NULL, updated_at = :now
FROM (SELECT o.id, iif(o.doubts > 0 AND c.value ->> 'status' <> 'retry', 'unknown', c.value ->> 'status') AS status,
    c.value ->> 'cause' AS cause, c.value ->> 'error' AS error, c.value ->> 'dead_class' AS dead_class,
    c.value ->> 'next_attempt_at' AS next_attempt_at, c.value ->> 'relay_at' AS relay_at,
    c.value ->> 'counts_as_try' AS counts_as_try, c.value ->> 'template_version' AS template_version,
    c.value ->> 'refusals' AS refusals,
    EXISTS (SELECT 1 FROM attempts a WHERE a.id = c.value ->> 'attempt') AS was_opened
  FROM json_each(:changes) c JOIN outbox o ON o.id = c.value ->> 'id') AS change
WHERE outbox.id = change.id AND outbox.claim_token = :token
