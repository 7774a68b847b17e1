-- Lists a page of dead letters (unsent mails that wait for an operator), the oldest first. `dead_class` is whether the
-- fault lies with the pipeline or the recipient.
SELECT id, seq, family, dead_class, cause, last_error, attempt_count, updated_at
FROM outbox
WHERE status = 'dead_letter'
  AND seq > :after_seq
  AND (:class IS NULL OR dead_class = :class)
  AND (:family IS NULL OR family = :family)
ORDER BY seq
LIMIT :rows_max
