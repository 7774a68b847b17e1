-- Retries mails that could not be rendered, once a deployment may have fixed the cause: for example, by correcting a
-- broken template. Such mails wait as 'dead_letter' with the class 'pipeline' (a fault on our side). This runs every
-- minute.
--
-- Example: a mail failed with version 3 of its template (`template_version`). :known_templates, which lists the
-- `deployed` templates, has version 4, so the mail becomes due at once.
UPDATE outbox
SET
  -- Setting `claims_before` keeps the earlier failures to render from lengthening the retry delay.
  status = 'retry', cause = 'readable_again', dead_class = NULL, claims_before = claim_count - attempt_count,
  -- A mail that fails again then stores the new version, and is not retried once more.
  template_version = NULL,
  next_attempt_at = :now, relay_at = :now, updated_at = :now
WHERE seq IN (
  SELECT o.seq
  FROM json_each(:known_templates) deployed
  CROSS JOIN outbox o ON o.family = deployed.value ->> 'family' AND o.template IS deployed.value ->> 'template'
  -- Skip the join in the usual case that there are no such mails. `> ''` only makes SQLite use an index.
  WHERE EXISTS (SELECT 1 FROM outbox WHERE status = 'dead_letter' AND dead_class = 'pipeline' AND family > '')
    AND o.status = 'dead_letter'
    AND o.dead_class = 'pipeline'
    -- The mail has yet to be rendered into a request to the provider.
    AND o.request_sha256 IS NULL
    -- Skip mails that kept crashing Workers, or that an operator has resent to some of their recipients.
    AND o.cause NOT IN ('claims_exhausted', 'partly_sent_again')
    AND (o.template_version IS NULL OR o.template_version <> deployed.value ->> 'version')
    -- A mail without a template is retried only if its `family` (kind of mail) was unknown, which is this cause.
    AND (o.template IS NOT NULL OR o.cause = 'outbox_id_unclaimed')
    -- The mail must have waited a while, or two deployments running side by side would retry it every minute.
    AND o.updated_at <= :given_up_until
  LIMIT :rows_max
)
RETURNING id
