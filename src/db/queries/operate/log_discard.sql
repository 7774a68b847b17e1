-- Logs that an operator discards a quarantine entry, if it is still open. It runs before discard.sql.
--
-- - `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
-- - `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, hash, state, :result, :note
FROM parking
WHERE hash = :hash AND state = 'parked'
