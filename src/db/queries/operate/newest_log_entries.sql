-- Lists a page of the operator log, the newest first, except the actions in :without. `was` is the state before the
-- operation, and `chain` is the line's link in a hash chain that reveals tampering.
SELECT seq, at, operator, action, subject, was, result, selection, note, chain
FROM operator_log
WHERE seq < :after_seq AND action NOT IN (SELECT value FROM json_each(:without))
ORDER BY seq DESC
LIMIT :rows_max
