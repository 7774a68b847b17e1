-- Retries mails that could not be rendered, once a deployment may have fixed the cause: for example, by correcting a
-- broken template. Such mails wait as 'dead_letter' with the class 'pipeline' (a fault on our side). This runs every
-- minute.
--
-- Each item `k` of :known_templates has a `family` (kind of mail), `template` and `version` of the running deployment.
-- A mail's `template_version` is the version that failed.
--
-- - `relay_at` is set only while a mail is unfinished (waiting or being sent). It is when to queue the mail again.
-- - `request_sha256` is NULL until the mail has been rendered into a request to the provider.
-- - `> ''` matches every value, and makes SQLite search an index instead of scanning.
UPDATE outbox
SET
  -- Setting `claims_before` keeps the earlier failures to render from lengthening the retry delay.
  status = 'retry', cause = 'readable_again', dead_class = NULL, claims_before = claim_count - attempt_count,
  -- A mail that fails again then stores the new version, and is not retried once more.
  template_version = NULL,
  next_attempt_at = :now, relay_at = :now, updated_at = :now
WHERE seq IN (
  SELECT o.seq
  FROM json_each(:known_templates) k
  CROSS JOIN outbox o
    ON o.status = 'dead_letter'
      AND o.dead_class = 'pipeline'
      AND o.family = k.value ->> 'family'
      AND o.template IS k.value ->> 'template'
      AND o.request_sha256 IS NULL
      -- Skip mails that kept crashing Workers, or that an operator has resent to some of their recipients.
      AND o.cause NOT IN ('claims_exhausted', 'partly_sent_again')
      AND (o.template_version IS NULL OR o.template_version <> k.value ->> 'version')
      -- A mail without a template is retried only if its family was unknown ('outbox_id_unclaimed').
      AND (o.template IS NOT NULL OR o.cause = 'outbox_id_unclaimed')
      -- The mail must have waited a while, or two deployments running side by side would retry it every minute.
      AND o.updated_at <= :dead_since
  -- This skips the join in the usual case that there are no such dead letters.
  WHERE EXISTS (SELECT 1 FROM outbox WHERE status = 'dead_letter' AND dead_class = 'pipeline' AND family > '')
  LIMIT :rows_max
)
RETURNING id
