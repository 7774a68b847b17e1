-- Retries mails that could not be rendered, once a deployment may have fixed the cause: for example, by correcting a
-- broken template. Such mails wait as 'dead_letter' with the class 'pipeline' (a fault on our side). This runs every
-- minute.
--
-- Example: a mail failed with version 3 of its template (`template_version`). :known_templates, which lists the
-- `deployed` templates, has version 4, so the mail becomes due at once.
UPDATE outbox
SET
  -- The retry delay grows with `claim_count - claims_before`, the times that a Worker has picked the mail up. Reduce
  -- that to the real attempts to send, so that the failures to render do not lengthen the delay.
  status = 'retry', cause = 'readable_again', dead_class = NULL, claims_before = claim_count - attempt_count,
  -- If the mail fails again, it stores the new version, and so waits for yet another one.
  template_version = NULL,
  next_attempt_at = :now, relay_at = :now, updated_at = :now
WHERE seq IN (
  SELECT o.seq
  -- The list is not read in the usual case that there are no such mails. `> ''` only makes SQLite use an index.
  FROM (SELECT 1 FROM outbox WHERE status = 'dead_letter' AND dead_class = 'pipeline' AND family > '' LIMIT 1) AS found
  CROSS JOIN json_each(:known_templates) deployed
  CROSS JOIN outbox o ON o.family = deployed.value ->> 'family' AND o.template IS deployed.value ->> 'template'
  WHERE o.status = 'dead_letter'
    AND o.dead_class = 'pipeline'
    -- The mail has yet to be rendered into a request to the provider.
    AND o.request_sha256 IS NULL
    -- Skip mails that kept crashing Workers, or that an operator has resent to some of their recipients.
    AND o.cause NOT IN ('claims_exhausted', 'partly_sent_again')
    AND (o.template_version IS NULL OR o.template_version <> deployed.value ->> 'version')
    -- A mail without a template is retried only for 'outbox_id_unclaimed', which means that the Worker did not know
    -- its `family`. The join shows that this deployment does.
    AND (o.template IS NOT NULL OR o.cause = 'outbox_id_unclaimed')
    -- :given_up_until is ten minutes ago. Without that wait, two deployments that run side by side would pass the mail
    -- back and forth every minute.
    AND o.updated_at <= :given_up_until
    -- A copy may have taken its place. The resend of an unknown mail is judged by its claim instead.
    AND (o.resend > 0 OR {why_not_owed_to_all} IS NOT 'already_sent_again')
  LIMIT :rows_max
)
RETURNING id
