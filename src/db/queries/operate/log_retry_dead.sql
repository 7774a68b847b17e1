-- Writes a line into the operator log for each mail that an operator retries, just before retry_dead.sql. Each item `d`
-- of :decisions has a mail's `id`, the status in which it was read (`was`), and the `result` to log. A mail whose
-- status has changed since is skipped.
--
-- - `selection` records the operator's filter as JSON, if there was one.
-- - {why_not_retryable} is NULL if the mail can be retried, or else a code for the obstacle, such as deleted content.
INSERT INTO operator_log (at, operator, action, subject, was, result, note, selection)
SELECT :now, :operator, 'dead_letter_retried', o.id, o.status, d.value ->> 'result', :note, :selection
FROM json_each(:decisions) d
JOIN outbox o ON o.id = d.value ->> 'id'
WHERE o.status = d.value ->> 'was' AND (d.value ->> 'result' <> 'retried' OR {why_not_retryable} IS NULL)
