-- Selects the next dead letters for an operator's retry by class and family, the oldest first. Those that this version
-- cannot render come last, or they would block the others for ever.
--
-- - `letters` holds each mail's content.
-- - `request_sha256` is NULL until the mail's provider request is frozen (stored for all attempts).
SELECT
  id, seq,
  -- A mail that still needs rendering is unsendable if its template is unknown, its content is deleted, or the same
  -- template version has failed for one of the :lasting_causes.
  request_sha256 IS NULL
  AND NOT EXISTS (
    SELECT 1
    FROM json_each(:known_templates) k
    WHERE k.value ->> 'family' = dead.family
      AND k.value ->> 'template' IS dead.template
      AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = dead.id)
      AND (
        dead.cause NOT IN (SELECT value FROM json_each(:lasting_causes))
        OR (dead.template IS NOT NULL AND dead.template_version IS NOT k.value ->> 'version')
      )
  ) AS is_unsendable
FROM (
  SELECT id, seq, family, template, template_version, cause, request_sha256
  FROM outbox
  WHERE status = 'dead_letter'
    AND seq > :after_seq
    AND (:class IS NULL OR dead_class = :class)
    AND (:family IS NULL OR family = :family)
  ORDER BY seq
  LIMIT :looked_at_max
) AS dead
ORDER BY is_unsendable, seq
LIMIT :rows_max
