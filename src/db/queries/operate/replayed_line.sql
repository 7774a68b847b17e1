-- Logs the replay of an open entry, if the mail that it points to exists.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, hash, iif(closed_at = :now, 'parked', state), :result, :note
FROM parking
WHERE hash = :hash AND state = 'parked' AND EXISTS (SELECT 1 FROM outbox WHERE id = :id)
