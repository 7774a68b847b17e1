-- The next dead letters of this selection, the oldest first. Those that this version cannot render come last, or they
-- would block all others for ever. That is so if it lacks the template, if the letter is gone, or if the same template
-- has failed for one of the :lasting_causes.
SELECT id, seq, request_sha256 IS NULL AND NOT EXISTS (SELECT 1 FROM json_each(:known_templates) k
    WHERE k.value ->> 'family' = dead.family AND k.value ->> 'template' IS dead.template
      AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = dead.id)
      AND (dead.cause NOT IN (SELECT value FROM json_each(:lasting_causes))
        OR (dead.template IS NOT NULL AND dead.template_version IS NOT k.value ->> 'version'))) AS is_unsendable
FROM (SELECT id, seq, family, template, template_version, cause, request_sha256 FROM outbox
  WHERE status = 'dead_letter' AND seq > :after_seq AND (:class IS NULL OR dead_class = :class)
    AND (:family IS NULL OR family = :family)
  ORDER BY seq LIMIT :looked_at_max) AS dead
ORDER BY is_unsendable, seq
LIMIT :rows_max
