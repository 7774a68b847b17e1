-- Logs an operation on a parking entry, if the entry exists.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, hash, iif(closed_at = :now, 'parked', state), :result, :note
FROM parking
WHERE hash = :hash
