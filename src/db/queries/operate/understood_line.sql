-- Logs the replay of an entry, if it is an event and still open.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, hash, iif(closed_at = :now, 'parked', state), :result, :note
FROM parking
WHERE hash = :hash AND state = 'parked' AND source = 'receipts'
