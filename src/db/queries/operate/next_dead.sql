-- The next dead letters of this selection, the oldest first. Those that this version cannot render come last, or they
-- would block all others for ever.
SELECT id, seq FROM (SELECT id, seq, family, template, request_sha256 FROM outbox
  WHERE status = 'dead_letter' AND seq > :after_seq AND (:class IS NULL OR dead_class = :class)
    AND (:family IS NULL OR family = :family)
  ORDER BY seq LIMIT :looked_at_max) AS dead
ORDER BY request_sha256 IS NULL AND NOT EXISTS (SELECT 1 FROM json_each(:known_templates) k
  WHERE k.value ->> 'family' = dead.family AND k.value ->> 'template' IS dead.template), seq
LIMIT :rows_max
