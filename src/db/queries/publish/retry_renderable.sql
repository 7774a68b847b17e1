-- Retries the dead letters that could not be rendered, if this version of the Worker has their family or a different
-- version of their template (:known_templates). The relay runs it before it queues mails.
--
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `request_sha256` is NULL until the mail's provider request is frozen (stored for all attempts).
-- - `> ''` matches every value, and makes SQLite search an index instead of scanning.
UPDATE outbox
SET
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
      AND o.cause NOT IN ('claims_exhausted', 'partly_sent_again')
      AND (o.template_version IS NULL OR o.template_version <> k.value ->> 'version')
      -- A mail without a template is retried only if its family was unknown ('outbox_id_unclaimed').
      AND (o.template IS NOT NULL OR o.cause = 'outbox_id_unclaimed')
      -- The delay keeps two versions that run side by side from passing a mail back and forth every minute.
      AND o.updated_at <= :dead_since
  -- This skips the join in the usual case that there are no such dead letters.
  WHERE EXISTS (SELECT 1 FROM outbox WHERE status = 'dead_letter' AND dead_class = 'pipeline' AND family > '')
  LIMIT :rows_max
)
RETURNING id
