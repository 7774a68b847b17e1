-- dead_letter -> retry, if this version knows the family or has another version of the template that failed. The old
-- template version is cleared, so a mail that fails again is stored with the new one and not retried.
UPDATE outbox SET
  status = 'retry', cause = 'readable_again', dead_class = NULL, claims_before = claim_count - attempt_count,
  template_version = NULL, next_attempt_at = :now, relay_at = :now, updated_at = :now
WHERE seq IN (SELECT o.seq FROM json_each(:known_templates) k
  CROSS JOIN outbox o ON o.status = 'dead_letter' AND o.dead_class = 'pipeline'
    AND o.family = k.value ->> 'family' AND o.template IS k.value ->> 'template'
    AND o.request_sha256 IS NULL AND o.cause NOT IN ('claims_exhausted', 'partly_sent_again')
    AND (o.template_version IS NULL OR o.template_version <> k.value ->> 'version')
    AND (o.template IS NOT NULL OR o.cause = 'outbox_id_unclaimed')
    AND o.updated_at <= :dead_since
  WHERE EXISTS (SELECT 1 FROM outbox WHERE status = 'dead_letter' AND dead_class = 'pipeline' AND family > '')
  LIMIT :rows_max)
RETURNING id
