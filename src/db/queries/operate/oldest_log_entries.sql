-- Lists a page of the operator log, the oldest first, except the actions in :without.
--
-- `subject` is what the operation acted on, `was` its state before, and `selection` the filter that chose it, if any.
-- `chain` is the line's link in a hash chain that reveals tampering.
SELECT seq, at, operator, action, subject, was, result, selection, note, chain
FROM operator_log
WHERE seq > :after_seq AND action NOT IN (SELECT value FROM json_each(:without))
ORDER BY seq
LIMIT :rows_max
