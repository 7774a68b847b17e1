-- Selects the next dead letters (unsent mails that wait for an operator) when an operator retries many at once, the
-- oldest first. Those that would only fail again (`is_unsendable`) come last, or they would fill every page and block
-- the others.
--
-- :known_templates lists the deployed templates `k`. :class filters by where the fault lay: 'pipeline' or 'recipient'.
SELECT
  id, seq,
  -- A mail is unsendable if it has yet to be rendered (it has no `request_sha256`), and fails one of the three tests
  -- below.
  request_sha256 IS NULL
  AND NOT EXISTS (
    SELECT 1
    FROM json_each(:known_templates) k
    -- Rendering needs three things. First, the template is deployed.
    WHERE k.value ->> 'family' = dead.family
      AND k.value ->> 'template' IS dead.template
      -- Second, the mail's content is still stored.
      AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = dead.id)
      AND (
        -- Third, rendering may go differently this time. The errors in :lasting_causes recur until the template
        -- changes.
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
