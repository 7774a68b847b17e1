-- Selects the next dead letters (unsent mails that wait for an operator) when an operator retries many at once, the
-- oldest first. Those that would only fail again (`is_unsendable`) come last, or they would fill every page and block
-- the others.
--
-- :class filters by where the fault lay: 'pipeline' or 'recipient'.
WITH dead AS (
  SELECT id, seq, family, template, template_version, cause, request_sha256
  FROM outbox
  WHERE status = 'dead_letter'
    AND seq > :after_seq
    AND (:class IS NULL OR dead_class = :class)
    AND (:family IS NULL OR family = :family)
  ORDER BY seq
  LIMIT :looked_at_max
)
SELECT
  id, seq,
  -- A mail has no `request_sha256` until it has been rendered.
  request_sha256 IS NULL AND NOT {can_be_rendered} AS is_unsendable
FROM dead
ORDER BY is_unsendable, seq
LIMIT :rows_max
