-- Writes a line into the operator log for each mail of a retry (:decisions), unless the mail has changed since the
-- decision or cannot be retried. It runs before retry_dead.sql.
--
-- `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note, selection)
SELECT :now, :operator, 'dead_letter_retried', o.id, o.status, d.value ->> 'result', :note, :selection
FROM json_each(:decisions) d
JOIN outbox o ON o.id = d.value ->> 'id'
WHERE o.status = d.value ->> 'was' AND {why_not_retryable} IS NULL
