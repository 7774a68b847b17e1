-- Logs the discarding of an entry, if it is still open.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, hash, state, :result, :note
FROM parking
WHERE hash = :hash AND state = 'parked'
