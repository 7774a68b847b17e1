-- Logs each mail that an operator wants retried. It runs before the change.
INSERT INTO operator_log (at, operator, action, subject, was, result, note, selection)
SELECT :now, :operator, 'dead_letter_retried', o.id, o.status, d.value ->> 'result', :note, :selection
FROM json_each(:decisions) d JOIN outbox o ON o.id = d.value ->> 'id'
WHERE o.status = d.value ->> 'was' AND {why_it_stays} IS NULL
